// The form of an official: the same fields for a new one and for a correction, in the order of the file.
import {z} from 'zod'
import type {Translate} from '#core'
import {titles} from '#thai'
import {type Fields, field, optionsOf, plainOptions} from '#web'
import {levelBelongsTo, positionLevels, positionTypes} from '../../position/position-level.ts'
import {civilServant, personnelTypes} from '../official.ts'
import {officialStatuses} from '../official-status.ts'
import {sexes} from '../sex.ts'
import {confirmationFields} from '../unusual.ts'
import {manners} from './step.ts'

/**
 * A section of the official's form. `manner` holds the fields that ask whether new values are a change or a correction.
 * A `folded` section is collapsed unless it has a value, and is shown under the condition of its first field.
 */
export type Section = {name: string; fields: Fields; manner?: Fields; folded?: true}

/**
 * Defines a form field whose input is passed on unparsed. `readOfficialForm` later validates it by the same rules as a
 * workbook cell.
 */
const cell = (kind: field.Widget['kind'], extras: Partial<field.Widget> = {}) =>
  field.custom({kind, ...extras}, z.unknown())

export const person = {
  nationalId: cell('text', {width: 'medium', max: 40, autocomplete: 'off', help: true}),
  title: cell('select', {options: plainOptions(titles), width: 'medium'}),
  firstName: cell('text', {max: 255, autocomplete: 'off'}),
  surname: cell('text', {max: 255, autocomplete: 'off'}),
  sex: cell('radios', {
    options: (t) => [{value: '', label: t('official.sex.byTitle')}, ...plainOptions(sexes)],
    optional: true,
    help: true,
  }),
  birthDate: cell('date'),
  enteredOn: cell('date'),
  education: cell('text', {max: 255, optional: true}),
}

export const contact = {
  phone: cell('tel', {max: 255, width: 'medium', autocomplete: 'off', optional: true}),
  email: cell('email', {max: 255, width: 'medium', autocomplete: 'off', optional: true}),
}

const levels = positionLevels.map((level) => ({
  value: level,
  label: `${level} (${positionTypes.filter((type) => levelBelongsTo(level, type)).join(', ')})`,
}))

const ifCivilServant = {field: 'personnelType', is: [civilServant]}

const post = {
  personnelType: cell('radios', {options: plainOptions(personnelTypes)}),
  positionTitle: cell('text', {max: 255, help: true}),
  positionNumber: cell('text', {max: 255, width: 'medium', help: true}),
  positionType: cell('radios', {options: plainOptions(positionTypes), shownIf: ifCivilServant}),
  positionLevel: cell('select', {options: levels, width: 'medium', help: true, shownIf: ifCivilServant}),
  unitId: cell('select', {help: true}),
  positionSince: cell('date', {optional: true}),
}

const salary = cell('money', {optional: true})
const status = cell('radios', {options: plainOptions(officialStatuses), help: true})

const probation = {
  onProbationSince: cell('date', {optional: true, help: true, shownIf: ifCivilServant}),
  probationEvaluations: cell('number', {optional: true, help: true}),
  probationExtended: cell('checkbox', {optional: true}),
  probationExtendedAgain: cell('checkbox', {optional: true, shownIf: {field: 'probationExtended', is: ['yes']}}),
}

const excuses = (t: Translate) => [
  ...optionsOf(['yes', 'no'], 'official.excused', t),
  {value: '', label: t('official.excused.unknown')},
]

const absence = {
  absentSince: cell('date', {optional: true, help: true, shownIf: ifCivilServant}),
  absenceExcused: cell('radios', {options: excuses, optional: true}),
  disciplinaryCaseOpenedOn: cell('date', {optional: true, help: true}),
}

/** The fields for how new values are meant (a change, or a correction of a mistake) and from which day they count. */
const manner = (kind: string) => ({
  [`${kind}Manner`]: cell('radios', {
    options: (t) => optionsOf(manners, 'official.manner', t),
    optional: true,
    help: 'official.help.manner',
  }),
  [`${kind}Since`]: cell('date', {
    help: 'official.help.since',
    optional: true,
    shownIf: {field: `${kind}Manner`, is: manners},
  }),
})

const inMergeGroup = (mergeGroup: string, fields: Fields): Fields =>
  Object.fromEntries(
    Object.entries(fields).map(([name, {widget, schema}]) => [name, field.custom({...widget, mergeGroup}, schema)]),
  )

/**
 * Groups the fields of a posting, salary or status with their change type and start date, so that concurrent edits
 * merge them as one unit.
 */
const dated = (kind: string, fields: Fields) => ({
  fields: inMergeGroup(kind, fields),
  manner: inMergeGroup(kind, manner(kind)),
})

export const newSections: Section[] = [
  {name: 'person', fields: person},
  {name: 'post', fields: post},
  {name: 'payAndStatus', fields: {salary, status}},
  {name: 'contact', fields: contact},
  {name: 'probation', fields: probation, folded: true},
  {name: 'unusual', fields: confirmationFields},
]

/** The national id is not shown and can only be replaced. */
const nationalId = cell('text', {...person.nationalId.widget, optional: true, help: 'official.help.nationalIdKept'})

const orderNumber = cell('text', {max: 200, label: 'identity.removal.order'})

export const correctionSections: Section[] = [
  {name: 'person', fields: {...person, nationalId}},
  {name: 'post', ...dated('posting', post)},
  {name: 'pay', ...dated('salary', {salary})},
  {name: 'status', ...dated('status', {status})},
  {name: 'contact', fields: contact},
  {name: 'leaving', fields: {retiresOn: cell('date', {optional: true, help: true})}},
  {name: 'probation', fields: probation, folded: true},
  {name: 'absence', fields: absence, folded: true},
  {name: 'reason', fields: {reason: cell('textarea', {max: 2000, rows: 3, help: true}), orderNumber}},
  {name: 'unusual', fields: confirmationFields},
]

const namesOf = (...groups: Fields[]): string[] => groups.flatMap((fields) => Object.keys(fields))

/** The fields of each card of the file. The reason and the confirmations belong to the form of every card. */
export const cardFields = {
  // Programs may send the telephone and email with `?card=person`, so that card has these fields too.
  person: ['nationalId', 'title', 'firstName', 'surname', 'sex', 'education', ...namesOf(contact)],
  contact: namesOf(contact),
  post: namesOf(post, manner('posting'), {salary}, manner('salary')),
  days: ['birthDate', 'enteredOn', 'positionSince', ...namesOf(manner('posting')), 'retiresOn'],
  status: namesOf({status}, manner('status')),
  followUp: namesOf(probation, absence),
}

export const fieldsOf = (sections: readonly Section[]): Fields =>
  Object.assign({}, ...sections.flatMap(({fields, manner}) => [fields, manner]))
