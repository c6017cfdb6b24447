// Shows Unicode's bidirectional controls as escapes, since U+202E in a key or a comment would reverse the text after it.
// No style switches them off, so the document's text is replaced before it is painted. Fields and editors keep their values.

const CONTROL = /\p{Bidi_Control}/gu;

/** @param {string} text */
export const inStoredOrder = (text) =>
  text.replace(CONTROL, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** @param {Node} node */
function escapeOwn(node) {
  if (node instanceof Text) {
    const text = inStoredOrder(node.data);
    if (text !== node.data && !node.parentElement?.closest('textarea, .ace_editor')) node.data = text;
  } else if (node instanceof HTMLElement && node.title !== inStoredOrder(node.title)) {
    node.title = inStoredOrder(node.title);
  }
}

/** @param {Node} node */
function escapeAll(node) {
  escapeOwn(node);
  for (let child = node.firstChild; child; child = child.nextSibling) escapeAll(child);
}

/** Keeps all texts and tooltips of the document in their stored order from now on. */
export function keepTextInOrder() {
  new MutationObserver((changes) => {
    for (const {target, addedNodes} of changes) {
      escapeOwn(target);
      addedNodes.forEach(escapeAll);
    }
  }).observe(document, {subtree: true, childList: true, characterData: true, attributeFilter: ['title']});
}
