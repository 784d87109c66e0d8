// Builders for the view models of shared partials. Templates throw on a missing property, so the builders supply
// defaults.
import type {Crumb, Page} from './page.ts'

/** Builds a page's title and breadcrumbs: the pages in `above`, followed by the page itself. */
export const pageHead = (title: string, ...above: Crumb[]): Page => ({
  title,
  crumbs: [...above, {label: title, href: null}],
})

/** A labelled value in a record's details, rendered by `partials/facts`. */
export type Fact = {label: string; value: string | null; href: string | null; note: string | null}

type FactExtras = {href?: string | null | undefined; note?: string | null | undefined}

export function fact<Value extends string | number | null>(label: string, value: Value, extras: FactExtras = {}) {
  const {href = null, note = null} = extras
  return {label, value, href, note}
}

/** Returns a fact that is shown as a dash while it has no value, where `fact` would be left out. */
export const factOrDash = (label: string, value: string | null, extras?: FactExtras) => ({
  ...fact(label, value, extras),
  showsDash: true,
})

/** Returns a list with one labelled value, or an empty list if the value is null, for spreading into a list of facts. */
export const optionalFact = (label: string, value: string | null, extras?: FactExtras): Fact[] =>
  value === null ? [] : [fact(label, value, extras)]

type CalloutItem = {text: string; href: string | null}

/** Builds the view model of a notice box (`partials/callout`) that has no list items. */
export function callout<Text extends string | null = null>(tone: string, title: string | null, text = null as Text) {
  return {tone, title, text, items: [] as CalloutItem[]}
}
