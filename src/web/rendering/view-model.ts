// The pieces that view models share, each in the shape of its partial. Templates refuse a missing name, so what a page
// leaves out is filled in here.
import type {Crumb, Page} from './page.ts'

/** A page's title, and its crumbs: the pages above it, then itself. */
export const pageHead = (title: string, ...above: Crumb[]): Page => ({
  title,
  crumbs: [...above, {label: title, href: null}],
})

/** A line of `partials/facts`. */
export type Fact = {label: string; value: string | null; href: string | null; note: string | null}

type FactExtras = {href?: string | null | undefined; note?: string | null | undefined}

export function fact<Value extends string | number | null>(label: string, value: Value, extras: FactExtras = {}) {
  const {href = null, note = null} = extras
  return {label, value, href, note}
}

/** To be spread into a list of facts: without a value it is left out, where `fact` would say "none". */
export const optionalFact = (label: string, value: string | null, extras?: FactExtras): Fact[] =>
  value === null ? [] : [fact(label, value, extras)]

type CalloutItem = {text: string; href: string | null}

/** For `partials/callout`, without a list. */
export function callout<Text extends string | null = null>(tone: string, title: string | null, text = null as Text) {
  return {tone, title, text, items: [] as CalloutItem[]}
}
