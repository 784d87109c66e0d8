import {translator} from '#core'
import {entryKind} from './entry-kind.ts'
import {formatEntryField} from './entry-summary.ts'

/** The kind and the stored details of an entry as labels and values, in Thai. */
export async function describeEntryPayload(name: string, json: string): Promise<string[][]> {
  const t = translator('th')
  const details = JSON.parse(json)
  const fields = (entryKind(name)?.fields ?? []).flatMap((field) => {
    const text = formatEntryField(field, details[field.name] ?? null, {t, lang: 'th'})
    return text === null ? [] : [[t(`entry.field.${name}.${field.name}`), text]]
  })
  return [[t('trail.field.entryKind'), t(`entry.kind.${name}.one`)], ...fields]
}
