// Rewrites a template for English, so that values stored as Thai terms are translated when displayed. Thai templates
// are compiled unchanged and have no overhead.

/**
 * Templates that are not rewritten: printed documents, cells of uploaded files, help on which Thai words to type, and
 * `parts`, whose titles the calling page translates.
 */
const untranslatedViews =
  /^parts\/|^partials\/(?:paper\/|table\/|form\/(?:help|error))|\/(?:import|listed|annex|ledger|analysis)\b/

const textarea = /<textarea[\s\S]*?<\/textarea>/
const typedText = /<(\w+)[^<>]* class="[^"]*\bas-typed\b[\s\S]*?<\/\1>/
/**
 * Matches attribute values, which are not translated because forms submit them or scripts read them. `aria-label`,
 * `data-label` and `title` are excepted, because users read them.
 */
const attribute = /(?<!-label| title)="(?:\{\{.*?\}\}|[^"])*"/
const blockOrPartial = /\{\{(?:[#/>]|else\b).*?\}\}/
const valueOrMessage = /\{\{(?:([\w./[\]]+)|(t [^}]*=[^}]*))\}\}/
const beforeTitle = /\{\{#(?:card|cardHeader|foldedCard|column|fact|recordTab) |\{\{#card [^}]*label=/
const title = /[\w./[\]]+|\(t [^()]*=(?:[^()]|\([^()]*\))*\)/
const partTitle = new RegExp(`(?<=${beforeTitle.source})(?:${title.source})(?=[ }])`, 'g')
const piece = new RegExp(
  [textarea, typedText, attribute, blockOrPartial, valueOrMessage].map(({source}) => source).join('|'),
  'g',
)

/**
 * Rewrites a template so that Thai terms in its output are shown in English. For example, `{{name}}` becomes
 * `{{inEnglish name}}`. Messages with placeholder values are wrapped in the same way.
 */
export function addTermTranslationToTemplate(path: string, source: string): string {
  if (untranslatedViews.test(path)) return source
  return source.replace(partTitle, '(inEnglish $&)').replace(piece, (unchanged, _tag, value, message) => {
    if (value) return `{{inEnglish ${value}}}`
    return message ? `{{inEnglish (${message})}}` : unchanged
  })
}
