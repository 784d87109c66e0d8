// Defines the types of personnel file entries other than postings, pay and status, such as degrees, training and
// decorations. All types share one table, one form and one page.
import type {PersonnelType} from '../official/official.ts'
import {decorationNames} from './decorations.ts'

export type EntryField = {
  name: string
  kind: 'text' | 'select' | 'number' | 'money'
  optional?: true
  max?: number
  /** The values of a select. Their labels are in the messages. */
  values?: readonly string[]
  /** Suggestions for a text field. Any other text may be typed as well. */
  suggestions?: readonly string[]
  help?: true
}

export type EntryKind = {
  name: string
  /**
   * How long an entry of this kind applies. A `point` is an event on a single day. A `period` applies from its start
   * date to its end date. A `succession` applies until the next entry of the same kind.
   */
  shape: 'point' | 'period' | 'succession'
  /**
   * Entries of this type share the read permission of one field of the official's record. This is that field's name.
   */
  reads: string
  /**
   * Set if entries of this type are confidential. They have their own permission subject, which only a few people may
   * read.
   */
  narrow?: true
  from: 'required' | 'optional' | 'none'
  to: 'required' | 'optional' | 'none'
  /** Set if a removed entry disappears from the file entirely, and remains only in the audit trail. */
  erased?: true
  /**
   * The fields that can be corrected by hand in an entry written by an order, because the order does not determine
   * them.
   */
  besideOrder?: readonly string[]
  /** Set if an entry may start on a future date. */
  ahead?: true
  /** Set if the periods of an official's entries of this type must not overlap. */
  exclusive?: true
  /** The only staff category that can have entries of this type. */
  of?: PersonnelType
  fields: readonly EntryField[]
  /** The fields that form an entry's title in a list (`what`), and those shown as its details (`beside`). */
  says: {what: readonly string[]; beside: readonly string[]}
}

const text = (name: string, more: Partial<EntryField> = {}): EntryField => ({name, kind: 'text', max: 255, ...more})
const select = (name: string, values: readonly string[], more: Partial<EntryField> = {}): EntryField => ({
  name,
  kind: 'select',
  values,
  ...more,
})
const optional = {optional: true} as const

/** The five standard appraisal ratings. An office may use others (AP-04). */
const appraisalGrades = ['ดีเด่น', 'ดีมาก', 'ดี', 'พอใช้', 'ต้องปรับปรุง'] as const

const kinds = [
  {
    name: 'name',
    shape: 'succession',
    reads: 'formerNames',
    from: 'required',
    to: 'none',
    fields: [
      text('formerTitle', {max: 60}),
      text('formerFirstName'),
      text('formerSurname'),
      text('newTitle', {max: 60}),
      text('newFirstName'),
      text('newSurname'),
      select('nameCause', ['marriage', 'divorce', 'choice', 'rank', 'other']),
      text('nameDocument', {...optional, help: true}),
    ],
    says: {what: ['newTitle', 'newFirstName', 'newSurname'], beside: ['nameCause', 'nameDocument']},
  },
  {
    name: 'education',
    shape: 'point',
    reads: 'education',
    from: 'optional',
    to: 'none',
    fields: [
      select('educationLevel', ['primary', 'secondary', 'vocational', 'diploma', 'bachelor', 'master', 'doctor']),
      text('degree'),
      text('major', optional),
      text('institution'),
      text('country', optional),
    ],
    says: {what: ['degree', 'major'], beside: ['educationLevel', 'institution', 'country']},
  },
  {
    name: 'training',
    shape: 'point',
    reads: 'training',
    from: 'required',
    to: 'optional',
    fields: [
      text('course'),
      select('trainingKind', ['course', 'seminar', 'visit', 'online']),
      text('organiser', optional),
      {name: 'hours', kind: 'number', optional: true, help: true},
      text('certificate', {...optional, help: true}),
    ],
    says: {what: ['course'], beside: ['trainingKind', 'organiser', 'hours', 'certificate']},
  },
  {
    name: 'decoration',
    shape: 'period',
    reads: 'decorations',
    from: 'required',
    to: 'optional',
    fields: [text('decoration', {suggestions: decorationNames}), text('gazette', {...optional, help: true})],
    says: {what: ['decoration'], beside: ['gazette']},
  },
  {
    name: 'licence',
    shape: 'period',
    reads: 'licences',
    from: 'optional',
    to: 'optional',
    fields: [text('licence'), text('licenceNumber', optional), text('licenceIssuer', optional)],
    says: {what: ['licence'], beside: ['licenceNumber', 'licenceIssuer']},
  },
  {
    name: 'appraisal',
    shape: 'point',
    reads: 'appraisals',
    from: 'required',
    to: 'none',
    fields: [
      text('appraisalRound', {max: 100, help: true}),
      text('appraisalGrade', {max: 60, suggestions: appraisalGrades}),
      text('appraisalScore', {max: 6, optional: true, help: true}),
    ],
    says: {what: ['appraisalRound'], beside: ['appraisalGrade', 'appraisalScore']},
  },
  {
    name: 'penalty',
    shape: 'point',
    reads: 'penalties',
    erased: true,
    from: 'required',
    to: 'none',
    fields: [
      text('penalty', {max: 60, suggestions: ['ภาคทัณฑ์', 'ตัดเงินเดือน', 'ลดเงินเดือน', 'ปลดออก', 'ไล่ออก']}),
      text('penaltyTerms', optional),
      text('penaltyPay', optional),
      text('penaltySection'),
      text('penaltyOrder'),
    ],
    says: {what: ['penalty', 'penaltyTerms'], beside: ['penaltyPay', 'penaltySection', 'penaltyOrder']},
  },
  {
    name: 'contract',
    shape: 'period',
    reads: 'contract',
    from: 'required',
    to: 'required',
    ahead: true,
    exclusive: true,
    of: 'พนักงานราชการ',
    besideOrder: ['payGroup', 'insured'],
    fields: [
      text('contractNumber'),
      select('payGroup', ['services', 'technical', 'administration', 'professional', 'specialist', 'expert'], optional),
      select('insured', ['yes', 'no'], {...optional, help: true}),
    ],
    says: {what: ['contractNumber'], beside: ['payGroup', 'insured']},
  },
  {
    name: 'wage',
    shape: 'succession',
    reads: 'salary',
    from: 'required',
    to: 'none',
    of: 'ลูกจ้างประจำ',
    fields: [
      select('wageGroup', ['basic', 'support', 'craft', 'special']),
      text('wageStep', {max: 20, help: true}),
      {name: 'wageAmount', kind: 'money', optional: true},
    ],
    says: {what: ['wageGroup', 'wageStep'], beside: ['wageAmount']},
  },
  {
    name: 'belonging',
    shape: 'succession',
    reads: 'belonging',
    from: 'optional',
    to: 'none',
    fields: [
      text('ministry', optional),
      text('department', optional),
      select('administration', ['provincial', 'central'], {...optional, help: true}),
      text('registerKeeper', {...optional, help: true}),
      text('payer', {...optional, help: true}),
    ],
    says: {what: ['department', 'ministry'], beside: ['administration', 'registerKeeper', 'payer']},
  },
  {
    name: 'family',
    shape: 'period',
    reads: 'family',
    narrow: true,
    from: 'optional',
    to: 'optional',
    fields: [
      select('kinship', ['spouse', 'father', 'mother', 'child', 'sibling', 'spouses-kin']),
      text('relative'),
      text('workplace', {...optional, help: true}),
      select('neededFor', ['auditor', 'committee', 'investigator']),
      text('basis', {help: true}),
    ],
    says: {what: ['kinship', 'relative'], beside: ['workplace', 'neededFor', 'basis']},
  },
] as const satisfies readonly EntryKind[]

export const entryKinds: readonly EntryKind[] = kinds

/** Finds an entry type by name, such as from a URL or a database row. Returns undefined for an unknown name. */
export const findEntryKind = (name: string): EntryKind | undefined => kinds.find((kind) => kind.name === name)

/**
 * Returns the record type name that permissions, attachments and the audit trail use for this kind of personnel file
 * entry.
 */
export const getEntryPermissionSubject = ({narrow}: Pick<EntryKind, 'narrow'>): 'OfficialEntry' | 'OfficialFamily' =>
  narrow ? 'OfficialFamily' : 'OfficialEntry'
