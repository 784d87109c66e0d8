import {can} from '#core'
import {fullName} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {formatWeight} from '../decimal.ts'
import type {PageReader} from '../reader.ts'
import {crumbsOf} from './appraisal.page.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {indicatorFields, mostIndicators, sharePath, shareSubject} from './appraisal.ts'
import type {AppraisalItemTable, AppraisalShareTable} from './tables.ts'

export type ShareRead = {
  form: AppraisalRow
  share: AppraisalShareTable
  items: readonly AppraisalItemTable[]
  /** Where to return to: the form, or the share for somebody who may see nothing else of the form. */
  back: string
}

/** The frame of a form about a share; its texts are the messages under `appraisal.<words>`. */
export function placeOf({form, share, back}: ShareRead, keyPrefix: string, action: string, reader: PageReader) {
  const {t} = reader
  const name = fullName(form)
  return {
    title: t(`appraisal.${keyPrefix}.title`),
    lead: t(`appraisal.${keyPrefix}.lead`, {name, from: share.startsOn, to: share.endsOn}),
    verb: t(`appraisal.${keyPrefix}.submit`),
    above: [...crumbsOf(form, reader), {label: name, href: back}],
    action: `${sharePath(share)}/${action}`,
    back,
    version: share.version,
  }
}

const openRows = 4

/** A row for each indicator and some empty ones. `settles`: whether the reader may settle the indicators. */
export function indicatorsPage(read: ShareRead, settles: boolean, formState: FormState, reader: PageReader) {
  const known = read.items.filter(({kind}) => kind === 'result')
  const typed = formState.values ?? {}
  const filled = Array.from({length: mostIndicators}, (_, at) => at).filter(
    (at) => known[at] !== undefined || Object.values(indicatorFields(at)).some((name) => typed[name]),
  )
  const count = Math.min(mostIndicators, Math.max(openRows, (filled.at(-1) ?? 0) + 3))
  const rows = Array.from({length: count}, (_, at) => ({at, names: indicatorFields(at)}))
  const fields = rows.flatMap(({at, names}): FieldDefinition[] => {
    const values = {at: String(at + 1)}
    return [
      {name: names.name, kind: 'text', label: 'appraisal.field.indicator', values, optional: at > 0, max: 1000},
      {name: names.target, kind: 'text', label: 'appraisal.field.target', max: 2000},
      {name: names.weight, kind: 'number', label: 'appraisal.field.weightPercent'},
    ]
  })
  const values: Record<string, string> = Object.fromEntries(
    known.flatMap(({name, target, weight}, at) => {
      const names = indicatorFields(at)
      return [
        [names.name, name],
        [names.target, target ?? ''],
        [names.weight, formatWeight(weight)],
      ]
    }),
  )
  const text = settles && !can(reader.ability, 'assess', shareSubject, read.share) ? 'indicatorsOnPaper' : 'indicators'
  const page = formPage(placeOf(read, text, 'indicators', reader), fields, formState, reader.t, values)
  const toSettle = settles && read.share.state === 'agreeing'
  return {
    ...page,
    rows: rows.map(({names}) => ({
      name: page.form.fields[names.name] ?? null,
      target: page.form.fields[names.target] ?? null,
      weight: page.form.fields[names.weight] ?? null,
    })),
    verb: toSettle ? reader.t('appraisal.indicators.draft') : page.verb,
    send: toSettle ? {name: 'agreed', label: reader.t('appraisal.indicators.settle')} : null,
  }
}
