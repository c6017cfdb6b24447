// The editor Ace, which is loaded when the first YAML editor is shown. The build copies its files into the folder ace.
// CodeMirror would need a bundler or an import map. It and Monaco write inline styles, which the content security policy forbids.
import {Problem} from '../client/api.js';

const FOLDER = new URL('../ace/', import.meta.url).href;

/** @type {Promise<void> | null} */
let loading = null;

/**
 * Adds a script or a style sheet to the document, and waits until it is loaded.
 * @param {HTMLElement} added
 */
const loaded = (added) =>
  new Promise((resolve, reject) => {
    added.onload = resolve;
    added.onerror = () => {
      added.remove();
      reject(new Problem(0, 'The editor cannot be loaded, because the server does not answer.'));
    };
    document.head.prepend(added); // the page's own styles go before those of Ace
  });

/** @param {string} name */
const script = (name) => loaded(Object.assign(document.createElement('script'), {src: FOLDER + name, async: false}));

async function load() {
  await Promise.all([
    loaded(Object.assign(document.createElement('link'), {rel: 'stylesheet', href: `${FOLDER}ace.css`})),
    script('ace.js'),
    script('mode-yaml.js'),
  ]);
  ace.config.set('useStrictCSP', true);
  ace.config.set('basePath', FOLDER);
}

/** Loads Ace once. After a failure, the next call tries again. */
export function loadAce() {
  loading ??= load().catch((problem) => {
    loading = null;
    throw problem;
  });
  return loading;
}

/**
 * Makes an element an editor for YAML. Ace must be loaded.
 * @param {HTMLElement} container
 * @param {{value: string, label: string, placeholder: string, minLines: number, maxLines: number}} options
 */
export function createAce(container, {label, ...options}) {
  const editor = ace.edit(container, {
    ...options,
    useWorker: false, // before the mode, which would start one
    mode: 'ace/mode/yaml',
    theme: {cssClass: 'ace-revtree'},
    textInputAriaLabel: label,
    tabSize: 2,
    newLineMode: 'unix',
    behavioursEnabled: false,
    showPrintMargin: false,
    highlightActiveLine: false,
    highlightGutterLine: false,
  });
  editor.renderer.setScrollMargin(5, 5, 0, 0);
  editor.textInput.setAriaLabel();
  // These need files that the jar does not have, or take keys of the browser.
  editor.commands.removeCommands([
    'showSettingsMenu',
    'openCommandPalette',
    'gotoline',
    'goToNextError',
    'goToPreviousError',
  ]);
  return editor;
}
