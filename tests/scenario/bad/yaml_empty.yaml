# expect: yaml_empty.yaml:1:1: error: the file contains no data [empty-file]
