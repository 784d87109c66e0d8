// A docket (แฟ้มเรื่องร้องเรียน) is the secret file of one complaint, from the letter to the last appeal.
import {randomCode} from '#services/portal'
import {type Day, fiscalYearOf} from '#thai'

export const docketSubject = 'Docket'
export const docketStepSubject = 'DocketStep'

/** Builds the record reference that makes an audit event appear in this docket's history. */
export const buildDocketRecordReference = ({id, unitId}: {id: string; unitId: string}) => ({
  subject: docketSubject,
  subjectId: id,
  unitId,
})

/** The document type of a docket's documents, as used in approval requests and delegation orders. */
export const disciplineDocumentType = 'discipline'
/** The matter of a delegation that covers only the documents that are signed without an approval request. */
export const docketLettersMatter = 'integrity-letters'

export const complaintsPath = '/integrity/complaints'
export const disciplinaryCasesPath = '/integrity/cases'
export const penaltiesPath = '/integrity/penalties'
export const docketPath = (id: string): string => `/integrity/dockets/${id}`
export const docketStepPath = (docketId: string, stepId: string): string => `${docketPath(docketId)}/steps/${stepId}`
export const newStepPath = (docketId: string, kind: string, accusedId: string | null = null): string =>
  `${docketPath(docketId)}/steps/new/${kind}${accusedId === null ? '' : `?accused=${accusedId}`}`

/** Appends a query parameter to a path that may already have a query string. */
export const appendQueryParam = (path: string, param: string): string =>
  `${path}${path.includes('?') ? '&' : '?'}${param}`

export const complaintChannels = [
  'letter',
  'telephone',
  'in-person',
  'web',
  'damrongtham',
  'nacc',
  'pacc',
  'commander',
] as const
export type ComplaintChannel = (typeof complaintChannels)[number]

export const complaintCategories = ['corruption', 'duty', 'conduct', 'absence', 'harassment', 'other'] as const
export type ComplaintCategory = (typeof complaintCategories)[number]

export const chainOfCommandRoles = ['hr-head', 'head-of-office', 'deputy-governor', 'governor'] as const

/**
 * The role that manages a docket when no one in the chain of command can. It is a fixed role, so that an accused cannot
 * choose the reader.
 */
export const fallbackCaseManagerRole = 'chief-auditor'

/**
 * The roles that can manage a docket, in order of preference. A docket is given to the first role held by someone whom
 * the complaint does not concern.
 */
export const caseManagerRoles = [...chainOfCommandRoles, fallbackCaseManagerRole] as const
export type CaseManagerRole = (typeof caseManagerRoles)[number]

/** The docket states in procedural order. A docket has the state of its least advanced accused. */
export const docketStates = [
  'received',
  'screening',
  'to-send-on',
  'grieved',
  'investigating',
  'anew',
  'minor',
  'serious',
  'inquiry',
  'charged',
  'heard',
  'report',
  'before-committee',
  'resolved',
  'no-grounds',
  'discharged',
  'ordered',
  'reported-up',
  'changed-by-superior',
  'appealed',
  'upheld',
  'reduced',
  'increased',
  'quashed',
  'quashed-procedure',
  'final',
  'accused-died',
  'handed-over',
  'joined',
  'closed-no-accusation',
  'withdrawn',
] as const
export type DocketState = (typeof docketStates)[number]

export const isFinalDocketState = (state: DocketState): boolean =>
  docketStates.indexOf(state) >= docketStates.indexOf('final')

export const generateDocketReferenceNumber = (receivedOn: Day): string => `${fiscalYearOf(receivedOn)}-${randomCode(7)}`
