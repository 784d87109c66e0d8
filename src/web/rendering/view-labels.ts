// The helpers of our templates: messages, dates and money in one language. All refuse undefined, so that a misspelt
// name is reported.
import type {HelperOptions} from 'handlebars'
import {nameImportColumn, translateCitation, translateGlossaryTermsToEnglish, translator} from '#core'
import {
  formatBaht,
  formatDay,
  formatInstant,
  formatNumber,
  type Lang,
  parseBlocksIfTextHasTabs,
  parseTextIntoBlocks,
  replacePrivateUseCharacters,
} from '#thai'
import {assetUrl} from './assets.ts'
import {handlebarsRuntime} from './handlebars.ts'
import {buildYearSelector} from './year-choice.ts'

/**
 * Returns `value` if it is defined.
 * @throws Error that names the template tag, if the value is undefined
 */
export function requireTemplateValue<T>(value: T | undefined, name: string): T {
  if (value === undefined) throw new Error(`{{${name}}} was given undefined`)
  return value
}

/**
 * Creates a Handlebars helper that formats one value and renders null as empty text. The helper throws if it gets no
 * argument. That happens when a template tries to print a model field that has the same name as the helper.
 */
const formatHelper =
  <T>(name: string, format: (value: T) => string) =>
  (value: T | null | undefined, options?: HelperOptions) => {
    const input = requireTemplateValue(options && value, name)
    return input === null ? '' : format(input)
  }

function each(this: unknown, list: unknown, options: HelperOptions): string {
  if (!Array.isArray(list)) throw new Error(`{{#each}} was given ${list === null ? 'null' : typeof list}, not a list`)
  if (list.length === 0) return options.inverse(this)
  let out = ''
  for (const item of list) out += options.fn(item)
  return out
}

/**
 * Whether a template condition is truthy. It throws for undefined, whereas Handlebars' own `if` and `unless` treat a
 * misspelt name as false.
 */
function isTruthy(condition: unknown, block: string): boolean {
  const input = requireTemplateValue(condition, `#${block}`)
  return Array.isArray(input) ? input.length > 0 : Boolean(input)
}

/** The helpers of one language by their names in templates. */
export function createTemplateHelpers(lang: Lang) {
  const t = translator(lang)
  return {
    each,
    if(this: unknown, condition: unknown, {fn, inverse}: HelperOptions): string {
      return isTruthy(condition, 'if') ? fn(this) : inverse(this)
    },
    unless(this: unknown, condition: unknown, {fn, inverse}: HelperOptions): string {
      return isTruthy(condition, 'unless') ? inverse(this) : fn(this)
    },
    /**
     * Whether a value is neither null nor empty, for conditions where 0 must count as true: `{{#if (known score)}}`.
     */
    known: (value: unknown) => requireTemplateValue(value, 'known') !== null && value !== '',
    /** Returns `value` if the condition is true, and otherwise null: `class=(onlyIf isNumber "number")`. */
    onlyIf: (condition: unknown, value: unknown) => (isTruthy(condition, 'onlyIf') ? value : null),
    /**
     * Converts undefined to null, for a shared partial whose callers do not all have the field: `{{#if (orNull
     * responsibleUnit)}}`.
     */
    orNull: (value: unknown) => value ?? null,
    prefixed: (prefix: string, value: unknown) => `${prefix}${requireTemplateValue(value, 'prefixed')}`,
    t(key: string | undefined, {hash}: HelperOptions): string {
      for (const name in hash) requireTemplateValue(hash[name], `t "${key}" ${name}`)
      return t(requireTemplateValue(key, 't'), hash)
    },
    day: formatHelper<string>('day', (day) => formatDay(day, lang, 'short')),
    longDay: formatHelper<string>('longDay', (day) => formatDay(day, lang, 'long')),
    instant: formatHelper<string>('instant', (iso) => formatInstant(iso, lang)),
    baht: formatHelper<number>('baht', (satang) => formatBaht(satang)),
    number: formatHelper<number>('number', formatNumber),
    typedBlocks: (text: string | null | undefined) =>
      parseTextIntoBlocks(replacePrivateUseCharacters(requireTemplateValue(text, 'typedBlocks') ?? '')),
    pastedBlocks: (text: string | null | undefined) =>
      parseBlocksIfTextHasTabs(requireTemplateValue(text, 'pastedBlocks') ?? ''),
    /**
     * Escapes text and converts its line breaks to `<br>`, for parts of a document that would otherwise join the lines.
     */
    withBreaks: (text: string | null | undefined) =>
      new handlebarsRuntime.SafeString(
        handlebarsRuntime.escapeExpression(requireTemplateValue(text, 'withBreaks') ?? '').replaceAll('\n', '<br>'),
      ),
    /**
     * Renders a legal citation: the title of a law or regulation, and optionally a clause. On English pages, the
     * translated title is followed by the Thai original in small type.
     */
    lawCitation(instrument: string | undefined, clause: string | null | undefined | HelperOptions) {
      const parts = [requireTemplateValue(instrument, 'lawCitation'), requireTemplateValue(clause, 'lawCitation')]
      const original = parts.filter((part) => part && typeof part === 'string').join(' ')
      const shown = translateCitation(lang, original)
      if (shown === original) return original
      const english = handlebarsRuntime.escapeExpression(shown)
      const thai = handlebarsRuntime.escapeExpression(original)
      return new handlebarsRuntime.SafeString(`${english} · <small lang="th">${thai}</small>`)
    },
    /** A citation or a clause without the Thai original, for places that show or link to the original elsewhere. */
    shortCitation: formatHelper<string>('shortCitation', (citation) => translateCitation(lang, citation)),
    /** The name of an import's column, from its Thai heading. */
    columnName: formatHelper<string>('columnName', (heading) => nameImportColumn(heading, lang)),
    /** Whether the page is in English, for content that only readers without Thai need: `{{#if (isEnglish)}}`. */
    isEnglish: () => lang === 'en',
    /**
     * Translates stored Thai terms. `addTermTranslationToTemplate` inserts this helper into English templates, so do
     * not write it by hand.
     */
    inEnglish: (value: unknown) => (typeof value === 'string' ? translateGlossaryTermsToEnglish(value) : value),
    /**
     * Builds the path of a Handlebars partial from a folder and a name chosen at run time. Example: `{{> (partial
     * "partials/icon/" icon)}}`.
     */
    partial: (folder: string, name: string | undefined) => `${folder}${requireTemplateValue(name, 'partial')}`,
    /**
     * Builds the selector of fiscal years. If the template passes no year, the second argument is Handlebars' options object and
     * is ignored.
     */
    yearChoice: (links: Parameters<typeof buildYearSelector>[0] | undefined, year: unknown) =>
      buildYearSelector(
        requireTemplateValue(links, 'yearChoice'),
        'fiscal',
        t,
        typeof year === 'number' ? year : undefined,
      ),
    calendarYearChoice: (links: Parameters<typeof buildYearSelector>[0] | undefined) =>
      buildYearSelector(requireTemplateValue(links, 'calendarYearChoice'), 'calendar', t),
    /** Filters the panels that belong to a tab or, if `tab` is null, those that have no tab. */
    ofTab: (panels: {tab?: string}[], tab: string | null) => panels.filter((panel) => (panel.tab ?? null) === tab),
    /**
     * Removes the start of an address if it repeats the letterhead's previous line. Many offices begin their address
     * with the provincial hall (ศาลากลาง).
     */
    addressUnder: (address: string, from: string, hall: boolean) => {
      const above = hall ? `ศาลากลาง${from}` : from
      return address.startsWith(above) ? address.slice(above.length).trim() : address
    },
    asset: (name: string) => assetUrl(name),
  }
}
