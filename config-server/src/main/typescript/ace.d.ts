// The part of the editor Ace that the page uses. Its script defines the global `ace`.

interface AcePosition {
  row: number;
  column: number;
}

interface AceSession {
  getLength(): number;
  getLine(row: number): string;
  replace(range: {start: AcePosition; end: AcePosition}, text: string): void;
  highlightLines(first: number, last: number, className: string): {id: number};
  removeMarker(id: number): void;
  addGutterDecoration(row: number, className: string): void;
  removeGutterDecoration(row: number, className: string): void;
}

interface AceEditor {
  session: AceSession;
  renderer: {setScrollMargin(top: number, bottom: number, left: number, right: number): void};
  textInput: {getElement(): HTMLTextAreaElement; setAriaLabel(): void};
  commands: {removeCommands(names: string[]): void};
  getValue(): string;
  /** Replaces the text. The cursor goes to its start for -1, and to its end for 1. */
  setValue(text: string, cursor: -1 | 1): void;
  insert(text: string): void;
  getCursorPosition(): AcePosition;
  /** Moves the cursor. Lines count from 1, columns from 0. */
  gotoLine(line: number, column: number): void;
  on(event: 'change' | 'blur', listener: () => void): void;
  focus(): void;
  destroy(): void;
}

declare const ace: {
  config: {set(name: string, value: unknown): void};
  edit(container: HTMLElement, options: object): AceEditor;
};
