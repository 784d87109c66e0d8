// Many choices are stored in Thai. A program may send the label that the English page shows instead of the value.
import {translateGlossaryTermsToEnglish} from '#core'
import {idPattern} from '#lib'
import type {RequestState} from '../http/context.ts'
import type {Widget} from './field.ts'
import {
  type Fields,
  flattenFormFields,
  listEnglishOptions,
  type ResolvedFields,
  type WidgetOverrides,
} from './field-set.ts'
import type {Option} from './form.ts'

const choiceKinds = new Set<unknown>(['select', 'radios', 'checkboxes'])

const normalise = (label: string) => label.trim().toLowerCase()

/**
 * Returns the value of the one option that has this English label, in the form or on the record's page. Any other text
 * is returned unchanged, so that the field refuses a label that two options share.
 */
export function resolveEnglishLabel(options: readonly Option[], text: string): string {
  if (options.some(({value}) => value === text)) return text
  const wanted = normalise(text)
  const matching = options.filter(({value, label}) =>
    [label, translateGlossaryTermsToEnglish(value)].some((each) => normalise(each) === wanted),
  )
  const [only, ...others] = new Set(matching.map(({value}) => value))
  return only !== undefined && others.length === 0 ? only : text
}

/**
 * Replaces the English labels in a request's body by their values. `loadWidgets` supplies the choices that depend on
 * the record, and is called only if a sent text can be a label.
 * @returns whether a label was replaced
 */
export async function replaceEnglishLabels(
  body: RequestState['body'],
  fields: ResolvedFields,
  loadWidgets: () => Promise<WidgetOverrides<Fields> | undefined>,
): Promise<boolean> {
  const candidates = flattenFormFields(fields).filter(
    ([name, {widget}]) =>
      choiceKinds.has(widget?.kind) &&
      Object.hasOwn(body, name) &&
      [body[name] ?? []].flat().some(mayBeLabelIn(widget)),
  )
  if (candidates.length === 0) return false
  const widgets = await loadWidgets()
  let isReplaced = false
  for (const [name, {widget}] of candidates) {
    const options = listEnglishOptions({...widget, ...widgets?.[name]})
    const mayBeLabel = mayBeLabelIn(widget)
    const sent = [body[name] ?? []].flat()
    // A longer list cannot be valid, and looking up its thousands of texts would hold up the server.
    if (sent.length > options.length) continue
    const values = sent.map((text) => (mayBeLabel(text) ? resolveEnglishLabel(options, text) : text))
    isReplaced ||= values.some((value, index) => value !== sent[index])
    body[name] = Array.isArray(body[name]) ? values : String(values[0])
  }
  return isReplaced
}

/** A declared value is never taken for a label, even if the page does not offer that value for this record. */
function mayBeLabelIn({options = []}: Widget) {
  const values = new Set((typeof options === 'function' ? options(() => '') : options).map(({value}) => value))
  return (text: string) => /[a-z]/i.test(text) && !idPattern.test(text) && !values.has(text)
}
