// The pages to add an official and to correct a file. Whatever the reason for a refusal, the form keeps what was
// typed.

import {type Ability, can, type Translate, translator} from '#core'
import {formatBaht, formatDay, fullName, isDay, type Lang} from '#thai'
import {
  buildConfirmationQuestionsNotice,
  callout,
  type FormModel,
  type FormState,
  type FormValues,
  type FormViewContext,
  pageHead,
  withQuery,
} from '#web'
import type {RequestedCorrection} from '../../requested-correction.ts'
import type {UnitDirectory} from '../../unit/unit-directory.ts'
import {officialPath, officialsPath} from '../official.ts'
import {loggedOfficialFields} from '../official-correction.ts'
import {type OfficialRow, readOfficialField} from '../official-row.ts'
import {hideUnusedConfirmationCheckbox} from '../unusual.ts'
import type {PersonnelFileSectionName} from './cards.ts'
import {readOfficialForm} from './form.ts'
import {newOfficialSections, type OfficialFormSection, officialCorrectionSections} from './official.fields.ts'

type FormContext = {ability: Ability; directory: UnitDirectory; lang: Lang; today: string}

/**
 * Lists the unit options for an official: the open units to which the user may add officials, and the official's
 * current unit.
 */
export function officialUnitOptions(
  {ability, directory}: Pick<FormContext, 'ability' | 'directory'>,
  stored: string | null,
) {
  return [...directory.values()]
    .filter(
      ({id, closedOn}) => id === stored || (closedOn === null && can(ability, 'create', 'Official', {unitId: id})),
    )
    .map(({id, label}) => ({value: id, label}))
}

export function newOfficialPage(lang: Lang, {form, state: formState}: FormViewContext) {
  const t = translator(lang)
  return {
    ...pageHead(t('official.new.title'), {label: t('personnel.official.list.title'), href: officialsPath}),
    lead: t('official.new.lead'),
    action: officialsPath,
    back: officialsPath,
    submit: t('official.new.submit'),
    refused: noticeOf(formState, t),
    difference: null,
    ...formParts(newOfficialSections, form, formState, t),
  }
}

export type ConcurrentOfficialEdit = {who: string; at: string} | null

export function officialCorrectionPage(
  row: OfficialRow,
  context: FormContext & {
    maskedId: string | null
    meanwhile: ConcurrentOfficialEdit
    asks: RequestedCorrection | null
    cards: PersonnelFileSectionName[]
  },
  {form, state: formState}: FormViewContext,
) {
  const {lang, maskedId, asks, cards} = context
  const t = translator(lang)
  const title = t(cards[0] ? `official.card.${cards[0]}` : 'official.correction.title')
  const name = fullName(row)
  const path = officialPath(row.id)
  // A confirmation question already appears in the form's summary, so it is not also shown as a conflict or refusal.
  const isQuestion = buildConfirmationQuestionsNotice(formState, t) !== null
  const isConflict = formState.refused !== null && formState.values !== null && !isQuestion
  return {
    ...pageHead(title, {label: t('personnel.official.list.title'), href: officialsPath}, {label: name, href: path}),
    lead: [asks?.said, t('official.correction.lead', {name, id: maskedId ?? '-'})].filter(Boolean).join(' '),
    action: withQuery(`${path}/correction`, {request: asks?.requestId, card: cards.join(',') || undefined}),
    back: path,
    submit: t('official.correction.submit'),
    refused: isConflict || isQuestion ? null : noticeOf(formState, t),
    difference: isConflict ? buildConflictComparison(row, formState, context, t) : null,
    ...formParts(officialCorrectionSections, form, formState, t, cards.length > 0),
  }
}

function formParts(
  sections: OfficialFormSection[],
  whole: FormModel,
  formState: FormState,
  t: Translate,
  isShort = false,
) {
  const form = hideUnusedConfirmationCheckbox(whole, formState)
  const modelsOf = (fields: object) => form.list.filter(({name}) => name in fields)
  return {
    form,
    sections: sections
      .map(({name, fields, manner, folded}) => ({
        name,
        title: t(`official.section.${name}`),
        hint: folded ? t('official.section.civilOnly') : null,
        fields: modelsOf(fields),
        manner: manner ? modelsOf(manner) : null,
        folded: folded === true && !isShort,
        shownIf: folded ? (modelsOf(fields)[0]?.shownIf ?? null) : null,
        // A count of zero probation evaluations is treated as an empty field.
        open: modelsOf(fields).some(({value, error}) => (value !== '' && value !== '0') || error !== null),
      }))
      .filter(({fields}) => fields.length > 0),
  }
}

const noticeOf = ({refused}: FormState, t: Translate) =>
  refused ? callout('attention', null, t(refused.key, refused.values)) : null

/** Converts an official's row to form values, leaving out the national ID. */
export function toOfficialFormValues(row: OfficialRow, lang: Lang): FormValues {
  return Object.fromEntries(loggedOfficialFields.map((field) => [field, formatFormValue(field, row, lang)]))
}

const isCheckbox = (field: string) => field.startsWith('probationExtended') || field === 'noDisciplinaryCase'

function formatFormValue(field: (typeof loggedOfficialFields)[number], row: OfficialRow, lang: Lang): string {
  const value = readOfficialField(row, field)
  if (value === null) return ''
  if (field === 'salary') return formatBaht(Number(value))
  if (isCheckbox(field)) return value === 1 ? 'yes' : ''
  if (field === 'absenceExcused') return value === 1 ? 'yes' : 'no'
  return typeof value === 'string' && isDay(value) ? formatDay(value, lang, 'numeric') : String(value)
}

/**
 * Builds the comparison shown after an edit conflict. It lists the fields that both users changed or, if the form's
 * original values are unknown, all submitted fields that differ from the register.
 */
function buildConflictComparison(
  row: OfficialRow,
  formState: FormState,
  context: FormContext & {meanwhile: ConcurrentOfficialEdit},
  t: Translate,
) {
  const body = formState.values ?? {}
  const {lang, meanwhile} = context
  const {values} = readOfficialForm(body, context.today, false)
  const {merge} = formState
  const isListed = (field: (typeof loggedOfficialFields)[number]) =>
    merge
      ? merge.conflicts.includes(field)
      : (field !== 'retiresOn' || body.retiresOn) && values[field] !== readOfficialField(row, field)
  const rows = loggedOfficialFields.filter(isListed).map((field) => ({
    label: t(`official.field.${field}`),
    href: `#f-${field}`,
    yours: formatForComparison(field, String(body[field] ?? ''), context, t),
    theirs: formatForComparison(field, formatFormValue(field, row, lang), context, t),
  }))
  return {
    title: t('official.form.changedMeanwhile'),
    who: meanwhile ? t('official.difference.who', {name: meanwhile.who, at: meanwhile.at}) : null,
    what: t(
      merge ? 'official.difference.merged' : rows.length > 0 ? 'official.difference.what' : 'official.difference.same',
    ),
    rows,
  }
}

function formatForComparison(field: string, text: string, {directory}: FormContext, t: Translate): string | null {
  if (field === 'unitId') return directory.get(text)?.label ?? (text || null)
  if (isCheckbox(field)) return t(text === 'yes' ? 'layout.yes' : 'layout.no')
  if (field === 'absenceExcused') return t(`official.excused.${text === 'yes' || text === 'no' ? text : 'unknown'}`)
  return text || null
}
