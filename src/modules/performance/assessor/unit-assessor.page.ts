import {formatDay, fullName} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {placeOf, type ShareRead} from '../appraisal/share.page.ts'
import type {PageReader} from '../reader.ts'
import {appraisalsPath} from '../round/round.ts'
import type {assessorsNamed} from './unit-assessor.store.ts'
import {assessorsPath} from './unit-assessor.ts'

const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `unitAssessor.field.${name}`,
  ...more,
})

type Named = Awaited<ReturnType<typeof assessorsNamed>>[number]

const home = ({t}: PageReader) => ({label: t('appraisalRound.many'), href: appraisalsPath})

const above = (reader: PageReader) => [home(reader), {label: reader.t('unitAssessor.many'), href: assessorsPath}]

/** `/appraisal/assessors`: the units for which HR has named an assessor. */
export function assessorsPage(rows: readonly Named[], reader: PageReader) {
  const {t, today} = reader
  const title = t('unitAssessor.many')
  const add = `${assessorsPath}/new`
  return {
    title,
    crumbs: [home(reader), {label: title, href: null}],
    lead: t('unitAssessor.lead'),
    add,
    items: rows.map((row) => ({
      id: row.id,
      unit: row.unitName,
      name: fullName(row),
      fromDay: row.fromDay,
      toDay: row.toDay,
      reason: row.reason,
      end: row.toDay === null || row.toDay >= today ? `${assessorsPath}/${row.id}/end` : null,
    })),
    next: null,
    total: rows.length,
    empty: {why: t('unitAssessor.none'), todo: null, action: null},
  }
}

const assessor = field('assessor', 'text', {max: 300, help: 'unitAssessor.field.assessorHelp'})
const reason = field('reason', 'textarea', {max: 2000, rows: 2})

export function newAssessorPage(
  units: readonly {id: string; name: string}[],
  formState: FormState,
  reader: PageReader,
) {
  const {t, today, lang} = reader
  const place = {
    title: t('unitAssessor.name.title'),
    lead: t('unitAssessor.name.lead'),
    verb: t('unitAssessor.name.submit'),
    above: above(reader),
    action: assessorsPath,
    back: assessorsPath,
  }
  const options = units.map(({id, name}) => ({value: id, label: name}))
  const fields = [field('unitId', 'select', {options}), assessor, field('fromDay', 'date'), reason]
  return formPage(place, fields, formState, t, {fromDay: formatDay(today, lang, 'numeric')})
}

export function endAssessorPage(row: Named, formState: FormState, reader: PageReader) {
  const {t, today, lang} = reader
  const place = {
    title: t('unitAssessor.end.title'),
    lead: t('unitAssessor.end.lead', {name: fullName(row), unit: row.unitName}),
    verb: t('unitAssessor.end.submit'),
    above: above(reader),
    action: `${assessorsPath}/${row.id}/end`,
    back: assessorsPath,
  }
  return formPage(place, [field('toDay', 'date'), reason], formState, t, {toDay: formatDay(today, lang, 'numeric')})
}

/** The form that names another assessor for one share. */
export const assignmentPage = (read: ShareRead, formState: FormState, reader: PageReader) =>
  formPage(placeOf(read, 'assign', 'assessor', reader), [assessor, reason], formState, reader.t)
