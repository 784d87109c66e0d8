// The form fields for adding an official or correcting an official's details. They appear in the same order as in the
// personnel file.
import {z} from 'zod'
import type {Translate} from '#core'
import {personTitles} from '#thai'
import {buildTranslatedOptions, type Fields, field, toUntranslatedOptions} from '#web'
import {buildLevelOptions, listTypesOfLevel} from '../../position/level-options.ts'
import {positionTypes} from '../../position/position-level.ts'
import {civilServant, personnelTypes} from '../official.ts'
import {officialStatuses} from '../official-status.ts'
import {sexes} from '../sex.ts'
import {unusualValueConfirmationFields} from '../unusual.ts'
import {officialHistoryEditTypes} from './step.ts'

/**
 * A section of the form for editing an official. `manner` holds the fields that ask whether the new values are a real
 * change or a correction. A `folded` section starts collapsed unless it has a value, and is visible only when its first
 * field is.
 */
export type OfficialFormSection = {name: string; fields: Fields; manner?: Fields; folded?: true}

/**
 * Defines a form field whose input is passed on unparsed. `readOfficialForm` later validates it by the same rules as a
 * workbook cell.
 */
const rawField = (kind: field.Widget['kind'], extras: Partial<field.Widget> = {}) =>
  field.custom({kind, ...extras}, z.unknown())

export const personalDetailFields = {
  nationalId: rawField('text', {width: 'medium', max: 40, autocomplete: 'off', help: true}),
  title: rawField('select', {options: toUntranslatedOptions(personTitles), width: 'medium'}),
  firstName: rawField('text', {max: 255, autocomplete: 'off'}),
  surname: rawField('text', {max: 255, autocomplete: 'off'}),
  sex: rawField('radios', {
    options: (t) => [{value: '', label: t('official.sex.byTitle')}, ...toUntranslatedOptions(sexes)],
    optional: true,
    help: true,
  }),
  birthDate: rawField('date'),
  enteredOn: rawField('date'),
  education: rawField('text', {max: 255, optional: true}),
}

export const officialContactFields = {
  phone: rawField('tel', {max: 255, width: 'medium', autocomplete: 'off', optional: true}),
  email: rawField('email', {max: 255, width: 'medium', autocomplete: 'off', optional: true}),
}

const levels = buildLevelOptions('positionType').map((option) => ({
  ...option,
  label: `${option.value} (${listTypesOfLevel(option.value).join(', ')})`,
}))

const ifCivilServant = {field: 'personnelType', is: [civilServant]}

const post = {
  personnelType: rawField('radios', {options: toUntranslatedOptions(personnelTypes)}),
  positionTitle: rawField('text', {max: 255, help: true}),
  positionNumber: rawField('text', {max: 255, width: 'medium', help: true}),
  positionType: rawField('radios', {options: toUntranslatedOptions(positionTypes), shownIf: ifCivilServant}),
  positionLevel: rawField('select', {options: levels, width: 'medium', help: true, shownIf: ifCivilServant}),
  unitId: rawField('select', {help: true}),
  positionSince: rawField('date', {optional: true}),
}

const salary = rawField('money', {optional: true})
const status = rawField('radios', {options: toUntranslatedOptions(officialStatuses), help: true})

const probation = {
  onProbationSince: rawField('date', {optional: true, help: true, shownIf: ifCivilServant}),
  probationEvaluations: rawField('number', {optional: true, help: true}),
  probationExtended: rawField('checkbox', {optional: true}),
  probationExtendedAgain: rawField('checkbox', {optional: true, shownIf: {field: 'probationExtended', is: ['yes']}}),
}

const excuses = (t: Translate) => [
  ...buildTranslatedOptions(['yes', 'no'], 'official.excused', t),
  {value: '', label: t('official.excused.unknown')},
]

const absence = {
  absentSince: rawField('date', {optional: true, help: true, shownIf: ifCivilServant}),
  absenceExcused: rawField('radios', {options: excuses, optional: true}),
  disciplinaryCaseOpenedOn: rawField('date', {optional: true, help: true}),
  noDisciplinaryCase: rawField('checkbox', {optional: true}),
}

/**
 * Builds the fields that ask whether an edit is a real change or the correction of a mistake, and from which date it
 * applies.
 */
const mannerFields = (kind: string) => ({
  [`${kind}Manner`]: rawField('radios', {
    options: (t) => buildTranslatedOptions(officialHistoryEditTypes, 'official.manner', t),
    optional: true,
    help: 'official.help.manner',
  }),
  [`${kind}Since`]: rawField('date', {
    help: 'official.help.since',
    optional: true,
    shownIf: {field: `${kind}Manner`, is: officialHistoryEditTypes},
  }),
})

const inMergeGroup = (mergeGroup: string, fields: Fields): Fields =>
  Object.fromEntries(
    Object.entries(fields).map(([name, {widget, schema}]) => [name, field.custom({...widget, mergeGroup}, schema)]),
  )

/**
 * Groups the form fields of a posting, salary or status together with the fields for the type and start date of the
 * change. When two users edit the same official at once, the group is merged as a whole, not field by field.
 */
const datedFieldGroup = (kind: string, fields: Fields) => ({
  fields: inMergeGroup(kind, fields),
  manner: inMergeGroup(kind, mannerFields(kind)),
})

export const newOfficialSections: OfficialFormSection[] = [
  {name: 'person', fields: personalDetailFields},
  {name: 'post', fields: post},
  {name: 'payAndStatus', fields: {salary, status}},
  {name: 'contact', fields: officialContactFields},
  {name: 'probation', fields: probation, folded: true},
  {name: 'unusual', fields: unusualValueConfirmationFields},
]

/** The national id is not shown and can only be replaced. */
const nationalId = rawField('text', {
  ...personalDetailFields.nationalId.widget,
  optional: true,
  help: 'official.help.nationalIdKept',
})

const orderNumber = rawField('text', {max: 200, label: 'identity.removal.order'})

export const officialCorrectionSections: OfficialFormSection[] = [
  {name: 'person', fields: {...personalDetailFields, nationalId}},
  {name: 'post', ...datedFieldGroup('posting', post)},
  {name: 'pay', ...datedFieldGroup('salary', {salary})},
  {name: 'status', ...datedFieldGroup('status', {status})},
  {name: 'contact', fields: officialContactFields},
  {name: 'leaving', fields: {retiresOn: rawField('date', {optional: true, help: true})}},
  {name: 'probation', fields: probation, folded: true},
  {name: 'absence', fields: absence, folded: true},
  {name: 'reason', fields: {reason: rawField('textarea', {max: 2000, rows: 3, help: true}), orderNumber}},
  {name: 'unusual', fields: unusualValueConfirmationFields},
]

const namesOf = (...groups: Fields[]): string[] => groups.flatMap((fields) => Object.keys(fields))

/**
 * Maps each card (section) of the personnel file page to the fields in its edit form. The fields for the reason and for
 * confirming unusual values are not listed, because every card's form has them.
 */
export const fieldNamesByFileSection = {
  person: ['nationalId', 'title', 'firstName', 'surname', 'sex', 'education', ...namesOf(officialContactFields)],
  contact: namesOf(officialContactFields),
  post: namesOf(post, mannerFields('posting'), {salary}, mannerFields('salary')),
  days: ['birthDate', 'enteredOn', 'positionSince', ...namesOf(mannerFields('posting')), 'retiresOn'],
  status: namesOf({status}, mannerFields('status')),
  followUp: namesOf(probation, absence),
}

export const collectSectionFields = (sections: readonly OfficialFormSection[]): Fields =>
  Object.assign({}, ...sections.flatMap(({fields, manner}) => [fields, manner]))
