// The part of lit-html that the page uses. The build copies the library itself beside the page's scripts.

export interface TemplateResult {
  readonly strings: TemplateStringsArray;
}

export const nothing: unique symbol;

export function html(strings: TemplateStringsArray, ...values: unknown[]): TemplateResult;

export function svg(strings: TemplateStringsArray, ...values: unknown[]): TemplateResult;

export function render(value: unknown, container: HTMLElement): unknown;
