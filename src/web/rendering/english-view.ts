// Makes the English form of a template, which translates the stored terms in what people read. Thai templates are
// compiled as they are written, and so pay nothing.

/**
 * Templates that stay as they are: papers, the cells of sent files, what tells people which Thai words to type, and the
 * parts, whose titles are translated by the page that gives them.
 */
const asStored =
  /^parts\/|^partials\/(?:paper\/|table\/|form\/(?:help|error))|\/(?:import|listed|annex|ledger|analysis)\b/

const textarea = /<textarea[\s\S]*?<\/textarea>/
const typedText = /<(\w+)[^<>]* class="[^"]*\bas-typed\b[\s\S]*?<\/\1>/
/** Attributes are posted, or read by scripts; only `aria-label` and `data-label` are for people. */
const attribute = /(?<!-label)="(?:\{\{.*?\}\}|[^"])*"/
const blockOrPartial = /\{\{(?:[#/>]|else\b).*?\}\}/
const valueOrMessage = /\{\{(?:([\w./[\]]+)|(t [^}]*=[^}]*))\}\}/
const beforeTitle = /\{\{#(?:card|cardHeader|foldedCard|column|fact|recordTab) |\{\{#card [^}]*label=/
const title = /[\w./[\]]+|\(t [^()]*=(?:[^()]|\([^()]*\))*\)/
const partTitle = new RegExp(`(?<=${beforeTitle.source})(?:${title.source})(?=[ }])`, 'g')
const piece = new RegExp(
  [textarea, typedText, attribute, blockOrPartial, valueOrMessage].map(({source}) => source).join('|'),
  'g',
)

/** Passes each value that is shown, and each message with values, through the helper `inEnglish`. */
export function englishView(path: string, source: string): string {
  if (asStored.test(path)) return source
  return source.replace(partTitle, '(inEnglish $&)').replace(piece, (unchanged, _tag, value, message) => {
    if (value) return `{{inEnglish ${value}}}`
    return message ? `{{inEnglish (${message})}}` : unchanged
  })
}
