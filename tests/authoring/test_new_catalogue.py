"""A new catalogue of the interface starts with the plural rule of its language."""

import pytest
from babel.messages.catalog import Catalog

from sim.gui.catalogue_update import update_catalogue
from sim.utils.language.translation import read_catalogue

OWN_RULE = 'msgid ""\nmsgstr "Plural-Forms: nplurals=1; plural=0;"\n'


@pytest.mark.parametrize(("language", "header", "forms"), [("pl", "", 3), ("ja", "", 1), ("zz", "", 2), ("pl", OWN_RULE, 1)])
def test_plural_forms_follow_the_header_or_else_the_language(language, header, forms, tmp_path):
    messages, path = Catalog(), tmp_path / f"{language}.po"
    messages.add(("{n} year", "{n} years"))
    path.write_text(header, encoding="utf-8")
    update_catalogue(path, messages)
    assert path.read_text(encoding="utf-8").count("msgstr[") == read_catalogue(path).plural_count == forms
