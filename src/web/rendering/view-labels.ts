// The helpers of our templates: messages, dates and money in one language. All refuse undefined, so that a misspelt
// name is reported.
import type {HelperOptions} from 'handlebars'
import {citationIn, termsInEnglish, translator} from '#core'
import {
  formatBaht,
  formatDay,
  formatInstant,
  formatNumber,
  type Lang,
  pastedBlocks,
  typedBlocks,
  withoutPrivateUse,
} from '#thai'
import {assetUrl} from './assets.ts'
import {runtime} from './handlebars.ts'
import {yearChoice} from './year-choice.ts'

/** @throws Error naming the tag that was given undefined */
export function present<T>(value: T | undefined, name: string): T {
  if (value === undefined) throw new Error(`{{${name}}} was given undefined`)
  return value
}

/**
 * A helper that formats one value and shows null as nothing. Called without a value (because a field has the same name
 * as the helper) it throws.
 */
const one =
  <T>(name: string, format: (value: T) => string) =>
  (value: T | null | undefined, options?: HelperOptions) => {
    const input = present(options && value, name)
    return input === null ? '' : format(input)
  }

function each(this: unknown, list: unknown, options: HelperOptions): string {
  if (!Array.isArray(list)) throw new Error(`{{#each}} was given ${list === null ? 'null' : typeof list}, not a list`)
  if (list.length === 0) return options.inverse(this)
  let out = ''
  for (const item of list) out += options.fn(item)
  return out
}

/** Handlebars' own `if` and `unless` take a misspelt condition for one that does not hold. */
function holds(condition: unknown, block: string): boolean {
  const input = present(condition, `#${block}`)
  return Array.isArray(input) ? input.length > 0 : Boolean(input)
}

/** The helpers of one language by their names in templates. */
export function viewLabels(lang: Lang) {
  const t = translator(lang)
  return {
    each,
    if(this: unknown, condition: unknown, {fn, inverse}: HelperOptions): string {
      return holds(condition, 'if') ? fn(this) : inverse(this)
    },
    unless(this: unknown, condition: unknown, {fn, inverse}: HelperOptions): string {
      return holds(condition, 'unless') ? inverse(this) : fn(this)
    },
    /** For a condition on a figure, where 0 is a value like any other: `{{#if (known score)}}`. */
    known: (value: unknown) => present(value, 'known') !== null && value !== '',
    /** A value for a part, or null: `class=(onlyIf isNumber "number")`. */
    onlyIf: (condition: unknown, value: unknown) => (holds(condition, 'onlyIf') ? value : null),
    /** For a shared partial, whose callers need not all have the field: `{{#if (orNull responsibleUnit)}}`. */
    orNull: (value: unknown) => value ?? null,
    prefixed: (prefix: string, value: unknown) => `${prefix}${present(value, 'prefixed')}`,
    t(key: string | undefined, {hash}: HelperOptions): string {
      for (const name in hash) present(hash[name], `t "${key}" ${name}`)
      return t(present(key, 't'), hash)
    },
    day: one<string>('day', (day) => formatDay(day, lang, 'short')),
    longDay: one<string>('longDay', (day) => formatDay(day, lang, 'long')),
    instant: one<string>('instant', (iso) => formatInstant(iso, lang)),
    baht: one<number>('baht', (satang) => formatBaht(satang)),
    number: one<number>('number', formatNumber),
    typedBlocks: (text: string | null | undefined) =>
      typedBlocks(withoutPrivateUse(present(text, 'typedBlocks') ?? '')),
    pastedBlocks: (text: string | null | undefined) => pastedBlocks(present(text, 'pastedBlocks') ?? ''),
    /** For places of a paper that would run the lines of a text together. */
    withBreaks: (text: string | null | undefined) =>
      new runtime.SafeString(runtime.escapeExpression(present(text, 'withBreaks') ?? '').replaceAll('\n', '<br>')),
    /** An instrument and its clause, if given. An English title is followed by the Thai original in small type. */
    lawCitation(instrument: string | undefined, clause: string | null | undefined | HelperOptions) {
      const parts = [present(instrument, 'lawCitation'), present(clause, 'lawCitation')]
      const original = parts.filter((part) => part && typeof part === 'string').join(' ')
      const shown = citationIn(lang, original)
      if (shown === original) return original
      const english = runtime.escapeExpression(shown)
      const thai = runtime.escapeExpression(original)
      return new runtime.SafeString(`${english} · <small lang="th">${thai}</small>`)
    },
    /** A citation or a clause without the Thai original, for places that show or link to the original elsewhere. */
    shortCitation: one<string>('shortCitation', (citation) => citationIn(lang, citation)),
    /** For what only readers without Thai need: `{{#if (isEnglish)}}`. */
    isEnglish: () => lang === 'en',
    /** Written into English templates by `englishView`, not by hand. */
    inEnglish: (value: unknown) => (typeof value === 'string' ? termsInEnglish(value) : value),
    /** The path of a partial whose last word comes from the model: `{{> (partial "partials/icon/" icon)}}`. */
    partial: (folder: string, name: string | undefined) => `${folder}${present(name, 'partial')}`,
    /** Without a year, Handlebars' own options are the second argument. */
    yearChoice: (links: Parameters<typeof yearChoice>[0] | undefined, year: unknown) =>
      yearChoice(present(links, 'yearChoice'), typeof year === 'number' ? year : undefined),
    /** The panels that name this tab; with null, those that name none. */
    ofTab: (panels: {tab?: string}[], tab: string | null) => panels.filter((panel) => (panel.tab ?? null) === tab),
    /** Many offices begin their address with the hall, which a letterhead may have named in the line above. */
    addressUnder: (address: string, from: string, hall: boolean) => {
      const above = hall ? `ศาลากลาง${from}` : from
      return address.startsWith(above) ? address.slice(above.length).trim() : address
    },
    asset: (name: string) => assetUrl(name),
  }
}
