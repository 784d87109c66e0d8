import type {PageReader} from '#modules/audit'
import type {Called} from '#modules/personnel'
import {formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {assessorPath, assessorsPath, qualifications, qualificationsOf} from './assessor.ts'
import {aboveAssessors} from './assessor-text.page.ts'
import type {AssessorTable} from './tables.ts'

export const field = (
  name: string,
  kind: FieldDefinition['kind'],
  more: Partial<FieldDefinition> = {},
): FieldDefinition => ({name, kind, label: `assessor.field.${name}`, ...more})

/** The form of a new assessor, or of one who is already in the register. */
export function assessorForm(row: AssessorTable | null, formState: FormState, {lang, t}: PageReader) {
  const key = row === null ? 'new' : 'edit'
  const back = row === null ? assessorsPath : assessorPath(row.id)
  const day = (value: string | null) => (value ? formatDay(value, lang, 'numeric') : '')
  const fields = [
    field('name', 'text', {help: 'assessor.help.name', max: 255}),
    field('office', 'text', {help: 'assessor.help.office', max: 255}),
    field('post', 'text', {optional: true, max: 255}),
    field('qualifications', 'checkboxes', {
      optional: true,
      options: qualifications.map((value) => ({value, label: t(`assessor.qualifications.${value}`)})),
    }),
    field('experience', 'textarea', {optional: true, max: 4000, rows: 4}),
    field('declaredOn', 'date', {help: 'assessor.help.declaredOn', optional: true}),
    field('workedUntil', 'date', {help: 'assessor.help.workedUntil', optional: true}),
    field('kin', 'textarea', {help: 'assessor.help.kin', optional: true, max: 2000, rows: 3}),
    field('assessedByUsOn', 'date', {help: 'assessor.help.assessedByUsOn', optional: true}),
  ]
  return formPage(
    {
      title: t(`assessor.form.${key}.title`),
      lead: t(`assessor.form.${key}.lead`),
      verb: t(`assessor.form.${key}.submit`),
      above: [...aboveAssessors(t), ...(row === null ? [] : [{label: row.name, href: back}])],
      action: row === null ? assessorsPath : `${back}/edit`,
      back,
      ...(row === null ? {} : {version: row.version}),
    },
    fields,
    formState,
    t,
    row === null
      ? {}
      : {
          name: row.name,
          office: row.office,
          post: row.post ?? '',
          qualifications: qualificationsOf(row),
          experience: row.experience ?? '',
          declaredOn: day(row.declaredOn),
          workedUntil: day(row.workedUntil),
          kin: row.kin ?? '',
          assessedByUsOn: day(row.assessedByUsOn),
        },
  )
}

/** Asks whether an official of the same name is the assessor himself. */
export function namesakeForm(row: AssessorTable, official: Called, formState: FormState, {t}: PageReader) {
  const back = assessorPath(row.id)
  const who = [official.name, official.positionTitle].filter((part) => part !== null).join(' ')
  return formPage(
    {
      title: t('assessor.form.namesake.title'),
      lead: t('assessor.form.namesake.lead', {name: row.name, official: who}),
      verb: t('assessor.form.namesake.submit'),
      above: [...aboveAssessors(t), {label: row.name, href: back}],
      action: `${back}/namesakes/${official.id}`,
      back,
      version: row.version,
    },
    [
      field('isHe', 'radios', {
        options: ['yes', 'no'].map((value) => ({value, label: t(`assessor.isHe.${value}`)})),
      }),
      field('reason', 'textarea', {help: 'assessor.help.namesakeReason', max: 2000, rows: 3}),
    ],
    formState,
    t,
  )
}
