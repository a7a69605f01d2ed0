"""Write SVG elements for the charts.

A few small charts do not justify a plotting library. The output is byte-identical on every machine, so a page that shows a chart
changes only when the data does.
"""

from html import escape


def attributes(**values: str | float) -> str:
    """Return escaped attributes. Floats get one decimal; `class_` is written `class`, and `font_size` is written `font-size`."""
    texts = {name: f"{value:.1f}" if isinstance(value, float) else escape(str(value)) for name, value in values.items()}
    return " ".join(f'{name.rstrip("_").replace("_", "-")}="{text}"' for name, text in texts.items())


def element(tag: str, markup: str | None = None, /, **values: str | float) -> str:
    """Return an element with the given attributes. `markup` is its content, which the caller must already have escaped."""
    start = f"<{tag} {attributes(**values)}"
    return f"{start}/>" if markup is None else f"{start}>{markup}</{tag}>"


def text(content: str, /, **values: str | float) -> str:
    """Return a text element, with its content escaped."""
    return element("text", escape(content), **values)


def inline(css_class: str, width: int, height: int, label: str, markup: str) -> str:
    """Return a chart for an HTML page that styles it. `label` is read by screen readers."""
    return element("svg", markup, class_=css_class, viewBox=f"0 0 {width} {height}", role="img", aria_label=label)
