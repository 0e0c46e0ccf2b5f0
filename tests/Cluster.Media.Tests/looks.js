// What is wrong with how a page looks now, as a list of lines: text that is hard to read, and parts that are wider than their place.
() => {
  const ENOUGH = 4.5;
  const context = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  const known = new Map();

  function rgba(color) {
    if (!known.has(color)) known.set(color, painted(color));
    return known.get(color);
  }

  /** Whatever the notation. */
  function painted(color) {
    context.clearRect(0, 0, 1, 1);
    context.fillStyle = color;
    context.fillRect(0, 0, 1, 1);
    const [r, g, b, a] = context.getImageData(0, 0, 1, 1).data;
    return [r, g, b, a / 255];
  }

  const over = ([r, g, b, a], under) => [r, g, b].map((part, i) => part * a + under[i] * (1 - a));

  const parentOf = element => element.parentElement ?? element.parentNode.host;
  const allIn = root => [...root.querySelectorAll('*')].flatMap(element => [element, ...element.shadowRoot ? allIn(element.shadowRoot) : []]);

  function behind(element) {
    const under = parentOf(element) ? behind(parentOf(element)) : rgba('Canvas');
    return over(rgba(getComputedStyle(element).backgroundColor), under);
  }

  const light = color => color.reduce((sum, part, i) => {
    const value = part / 255;
    return sum + [0.2126, 0.7152, 0.0722][i] * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
  }, 0);

  function isSeen(element) {
    const { width, height } = element.getBoundingClientRect();
    return width > 1 && height > 1 && element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  }

  const opacityOf = element => (element ? getComputedStyle(element).opacity * opacityOf(parentOf(element)) : 1);
  const faults = new Set();

  function read(element, text, color) {
    if (!text.trim() || !isSeen(element)) return;
    const under = behind(element);
    const [r, g, b, a] = rgba(color);
    const [one, other] = [light(over([r, g, b, a * opacityOf(element)], under)), light(under)].sort((x, y) => y - x);
    const contrast = (one + 0.05) / (other + 0.05);
    if (contrast < ENOUGH) faults.add(`“${text.trim().slice(0, 40)}” has a contrast of ${contrast.toFixed(2)}: ${color} on ${under.map(Math.round)}`);
  }

  for (const element of allIn(document.body)) {
    const style = getComputedStyle(element);
    for (const node of element.childNodes) if (node.nodeType === Node.TEXT_NODE) read(element, node.data, style.color);
    for (const part of ['::before', '::after']) {
      const { content, color } = getComputedStyle(element, part);
      if (content.startsWith('"')) read(element, content.slice(1, -1), color);
    }
    if (element.matches(':placeholder-shown')) read(element, element.placeholder, getComputedStyle(element, '::placeholder').color);
    else if (element.matches('input, textarea')) read(element, element.value, style.color);
    if (isSeen(element) && ['auto', 'scroll'].includes(style.overflowX) && element.scrollWidth > element.clientWidth) faults.add(`${element.tagName} #${element.id} scrolls sideways: ${element.scrollWidth} in ${element.clientWidth} px`);
  }
  const { scrollWidth } = document.scrollingElement;
  if (scrollWidth > innerWidth) faults.add(`The page is ${scrollWidth} px wide in a window of ${innerWidth}`);
  return [...faults];
}
