import {formatDay, fullName} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import type {PageReader} from '../reader.ts'
import {crumbsOf} from './appraisal.page.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import {formPath} from './appraisal.ts'
import {sayScore} from './share-card.page.ts'
import type {AppraisalGrievanceTable} from './tables.ts'

const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `appraisal.field.${name}`,
  ...more,
})

/** The frame of a form about an appraisal; its texts are the messages under `appraisal.<words>`. */
function placeOf(form: AppraisalRow, keyPrefix: string, action: string, reader: PageReader) {
  const {t} = reader
  const back = formPath(form.id)
  const name = fullName(form)
  return {
    title: t(`appraisal.${keyPrefix}.title`),
    lead: t(`appraisal.${keyPrefix}.lead`, {name, score: sayScore(form.score) ?? '-', grade: form.grade ?? '-'}),
    verb: t(`appraisal.${keyPrefix}.submit`),
    above: [...crumbsOf(form, reader), {label: name, href: back}],
    action: `${back}/${action}`,
    back,
    version: form.version,
  }
}

const opinionFields = ({t}: PageReader) => [
  field('agrees', 'radios', {
    options: [
      {value: 'yes', label: t('appraisal.review.agrees')},
      {value: 'no', label: t('appraisal.review.differs')},
    ],
  }),
  field('reason', 'textarea', {optional: true, max: 4000, help: 'appraisal.field.reasonHelp'}),
]

export const reviewPage = (form: AppraisalRow, formState: FormState, reader: PageReader) =>
  formPage(placeOf(form, 'review', 'review', reader), opinionFields(reader), formState, reader.t)

const todayOf = ({today, lang}: PageReader) => formatDay(today, lang, 'numeric')

export function reviewOnPaperPage(form: AppraisalRow, formState: FormState, reader: PageReader) {
  const fields = [...opinionFields(reader), field('on', 'date', {label: 'appraisal.field.signedOn'})]
  const place = placeOf(form, 'reviewOnPaper', 'review/paper', reader)
  return formPage(place, fields, formState, reader.t, {agrees: 'yes', on: todayOf(reader)})
}

export function toldOnPaperPage(form: AppraisalRow, formState: FormState, reader: PageReader) {
  const {t} = reader
  const options = [
    {value: 'yes', label: t('appraisal.toldOnPaper.signed')},
    {value: 'no', label: t('appraisal.toldOnPaper.refused')},
  ]
  const fields = [
    field('signed', 'radios', {options}),
    field('on', 'date'),
    field('witness', 'text', {optional: true, max: 240, help: 'appraisal.field.witnessHelp'}),
    field('reason', 'textarea', {optional: true, max: 4000, label: 'appraisal.field.refusalReason'}),
  ]
  const place = placeOf(form, 'toldOnPaper', 'paper', reader)
  return formPage(place, fields, formState, t, {signed: 'yes', on: todayOf(reader)})
}

export function developmentPage(form: AppraisalRow, formState: FormState, reader: PageReader) {
  const fields = [
    field('need', 'text', {max: 1000}),
    field('way', 'text', {max: 1000}),
    field('period', 'text', {max: 240, width: 'medium', label: 'appraisal.field.developmentPeriod'}),
  ]
  const {version: _, ...place} = placeOf(form, 'develop', 'development', reader)
  return formPage(place, fields, formState, reader.t)
}

export function grievancePage(form: AppraisalRow, formState: FormState, reader: PageReader) {
  const fields = [
    field('reason', 'textarea', {rows: 8, max: 20_000, label: 'appraisal.field.grievance'}),
    field('filedWith', 'text', {max: 240, help: 'appraisal.field.filedWithHelp'}),
    field('filedOn', 'date'),
  ]
  const {version: _, ...place} = placeOf(form, 'grieve', 'grievances', reader)
  return formPage(place, fields, formState, reader.t, {filedOn: todayOf(reader)})
}

export function outcomePage(
  form: AppraisalRow,
  row: AppraisalGrievanceTable,
  formState: FormState,
  reader: PageReader,
) {
  const fields = [field('outcome', 'textarea', {rows: 6, max: 20_000}), field('decidedOn', 'date')]
  const place = placeOf(form, 'outcome', `grievances/${row.id}`, reader)
  return formPage({...place, lead: row.reason, version: row.version}, fields, formState, reader.t, {
    decidedOn: todayOf(reader),
  })
}
