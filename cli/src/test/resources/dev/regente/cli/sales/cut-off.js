// Returns the texts, fields and buttons of the page, or of its open dialog, that are cut off or lie beside the screen.
(() => {
  const ruler = document.createElement('canvas').getContext('2d');
  const ARROW_PIXELS = 16;

  function fitsInto(element, box) {
    if (box.left < -1 || box.right > document.documentElement.clientWidth + 1) return false;
    for (let around = element; around; around = around.parentElement) {
      const frame = around.getBoundingClientRect();
      if (getComputedStyle(around).overflowX !== 'visible' && (box.left < frame.left - 1 || box.right > frame.right + 1)) return false;
    }
    return true;
  }

  function fitsItsField(field, text) {
    const style = getComputedStyle(field);
    ruler.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    const room = field.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight) - (field.options ? ARROW_PIXELS : 0);
    return ruler.measureText(text).width <= room + 1;
  }

  function findCutOff(element) {
    if (element.matches('select, input[inputmode]')) {
      const texts = element.options ? [...element.options].map((option) => option.text) : [element.value];
      return texts.filter((text) => !fitsInto(element, element.getBoundingClientRect()) || !fitsItsField(element, text));
    }
    return [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE && node.data.trim()).filter((node) => {
      const range = document.createRange();
      range.selectNode(node);
      return !fitsInto(element, range.getBoundingClientRect());
    }).map((node) => node.data);
  }

  const screen = document.querySelector('dialog[open]') ?? document.body;
  return [...screen.querySelectorAll('*')].filter((element) => element.checkVisibility() && !element.closest('.hidden, .skip, option, title'))
    .flatMap((element) => findCutOff(element).map((text) => `${element.id || element.localName}: ${text}`));
})()
