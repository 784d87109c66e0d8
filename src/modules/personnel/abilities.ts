import type {DefineAbilities} from '#core'
import {nameWithoutAnyTitle, nameWithoutTitle} from '#thai'

declare module '#core' {
  interface Permissions {
    Unit: 'read' | 'import' | 'open' | 'rename' | 'move' | 'merge' | 'close' | 'appraise' | 'setPhone'
    Official: 'read' | 'create' | 'correct' | 'export' | 'reveal' | 'erase' | 'certify' | 'ask' | 'seat' | 'handOver'
    CorrectionRequest: 'read' | 'answer'
    OfficialFamily: 'read' | 'edit'
    Import: 'read' | 'preview' | 'apply' | 'reverse' | 'remove'
    Position: 'read' | 'edit' | 'seat'
    PositionImport: 'read'
    Order: 'read' | 'draft'
    OrderLine: 'read' | 'correct'
    Certificate: 'read' | 'issue'
    Comparison: 'read' | 'edit'
    CommissionLetter: 'read' | 'edit'
  }
}

/**
 * The fields of an official, in the groups to which roles get read access. Anyone who may read an official sees
 * `basic`. `career` includes most types of entry (`entry/entry-kind.ts`). Family data is a separate permission subject,
 * for the head of HR and the official concerned.
 */
const fieldGroups = {
  basic: [
    'id',
    'title',
    'firstName',
    'surname',
    'personnelType',
    'positionNumber',
    'positionTitle',
    'positionType',
    'positionLevel',
    'positionSince',
    'unitId',
    'status',
  ],
  contact: ['phone', 'email'],
  person: ['sex', 'photo'],
  service: [
    'enteredOn',
    'education',
    'retiresOn',
    'onProbationSince',
    'probationEvaluations',
    'probationExtended',
    'probationExtendedAgain',
    'probationEvaluationNumber',
    'probationEvaluatedOn',
    'probationStage',
    'probationStepOn',
    'probationRecordedOn',
  ],
  career: ['formerNames', 'training', 'decorations', 'licences', 'contract', 'belonging'],
  salary: ['salary'],
  appraisals: ['appraisals'],
  conduct: ['absentSince', 'absenceExcused', 'disciplinaryCaseOpenedOn', 'noDisciplinaryCase', 'penalties'],
  birthDate: ['birthDate'],
  nationalId: ['nationalId'],
  documents: ['documents'],
} as const satisfies Record<string, string[]>

/** The permission field for a personnel file's attached documents, which can reveal any data in the file. */
export const fileDocumentsPermissionField = 'documents'

/** The kind of job that writes a long export. */
export const exportOfficialsJob = 'personnel.export-officials'
export const exportRosterJob = 'personnel.export-roster'
export const exportMovementsJob = 'personnel.export-movements'

type FieldGroup = keyof typeof fieldGroups

const listGroupFields = (...groups: FieldGroup[]): string[] => groups.flatMap((group) => fieldGroups[group])

/** The roles that maintain the personnel register, each within its own units. */
export const personnelRegisterRoles = ['hr-head', 'hr-officer', 'agency-hr-clerk'] as const

/**
 * The record types whose audit trail events are stored under an official's ID, so that officials can see who accessed
 * their data.
 */
const ownRecords = ['Official', 'OfficialFile', 'OfficialDocument']
const registerRecords = [...ownRecords, 'OfficialEntry', 'OfficialFamily', 'CorrectionRequest']
const registerExports = [
  'personnel.official.exported',
  'personnel.roster.viewed',
  'personnel.statistics.exported',
  'personnel.position.exported',
  'personnel.order.exported',
  'personnel.leave.exported',
  'personnel.commission-letters.exported',
]

/**
 * Defines the permissions on units and personnel files. Registrars read whole files, superiors see what they need to
 * supervise, auditors see who holds which position, and the administrator sees nothing about officials. Officials may
 * read their own file in full, but cannot change it.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units}) => {
  if (actor.kind === 'nobody') return
  allow('read', 'Unit')
  if (actor.kind !== 'account') {
    allow(['read', 'create', 'correct', 'export', 'reveal', 'erase'], 'Official')
    allow(['open', 'rename', 'move', 'merge', 'close', 'import'], 'Unit')
    allow(['read', 'edit'], 'OfficialFamily')
    allow(['read', 'answer'], 'CorrectionRequest')
    return
  }
  const sent = {area: 'personnel', accountId: actor.accountId}
  allow('read', 'SentTable', {...sent, unitId: {$in: units(...personnelRegisterRoles)}})
  if (has('administrator')) {
    allow('read', 'SentTable', {...sent, kind: 'units'})
    allow('import', 'Unit')
    // The administrator enters the province's name during setup, before there is anyone else who could correct it.
    allow('rename', 'Unit', {kind: 'province'})
    allow(['read', 'edit'], 'TableAnswer', {area: 'personnel'})
  }
  const arranged = {id: {$in: units('hr-head')}}
  if (has('hr-head')) allow(['open', 'rename', 'move', 'merge', 'close'], 'Unit', arranged)
  const within = (...roles: Parameters<typeof units>) => ({unitId: {$in: units(...roles)}})
  if (has(...personnelRegisterRoles)) {
    allow(['read', 'create', 'correct', 'export', 'reveal'], 'Official', within(...personnelRegisterRoles))
    allow('read', 'FormerFile', within(...personnelRegisterRoles))
    allow(['read', 'edit'], 'TableAnswer', {area: 'personnel', ...within(...personnelRegisterRoles)})
    allow('read', 'Export', {
      accountId: actor.accountId,
      kind: {$in: [exportOfficialsJob, exportRosterJob, exportMovementsJob]},
    })
    allow('setPhone', 'Unit', {id: {$in: units(...personnelRegisterRoles)}})
    allow(['read', 'answer'], 'CorrectionRequest', within(...personnelRegisterRoles))
  }
  allow('read', 'Reading', {subject: {$in: registerRecords}, ...within(...personnelRegisterRoles)})
  if (has('hr-head', 'hr-officer')) {
    allow('read', 'Reading', {subject: {$in: ['Order', 'OrderAnnex', 'Import', 'PositionImport']}})
    allow('read', 'Reading', {type: {$in: registerExports}})
  }
  if (has('hr-head')) allow(['read', 'edit'], 'OfficialFamily', within('hr-head'))
  // `erase` covers removing a penalty, and removing a whole file by merging or voiding it.
  if (has('hr-head')) allow('erase', 'Official', within('hr-head'))
  if (has('governor'))
    allow(
      'read',
      'Official',
      listGroupFields('basic', 'contact', 'person', 'service', 'career', 'salary', 'appraisals', 'conduct'),
      within('governor'),
    )
  if (has('deputy-governor'))
    allow(
      'read',
      'Official',
      listGroupFields('basic', 'contact', 'person', 'service', 'career', 'conduct'),
      within('deputy-governor'),
    )
  if (has('head-of-office'))
    allow(
      'read',
      'Official',
      listGroupFields('basic', 'contact', 'person', 'service', 'career'),
      within('head-of-office'),
    )
  if (has('unit-head')) allow('read', 'Official', listGroupFields('basic', 'contact', 'person'), within('unit-head'))
  if (has('chief-auditor', 'auditor'))
    allow('read', 'Official', listGroupFields('basic'), within('chief-auditor', 'auditor'))
  allow(
    'handOver',
    'Official',
    within(...personnelRegisterRoles, 'governor', 'deputy-governor', 'head-of-office', 'unit-head'),
  )
  if (actor.officialId === null) {
    // An HR account may predate the register and never be linked to its owner's file, so the user's own file is
    // recognised by name.
    for (const name of new Set([nameWithoutTitle(actor.name), nameWithoutAnyTitle(actor.name)])) {
      const [firstName = '', ...surname] = name.split(' ')
      const ownName = {firstName, surname: surname.join(' ')}
      if (has(...personnelRegisterRoles)) forbid('correct', 'Official', ownName)
      if (has('hr-head')) forbid('edit', 'OfficialFamily', ownName)
    }
    return
  }
  allow(['read', 'reveal'], 'Official', {id: actor.officialId})
  allow('read', 'Reading', {subject: {$in: ownRecords}, subjectId: actor.officialId})
  forbid(['create', 'correct'], 'Official', {id: actor.officialId})
  allow('read', 'OfficialFamily', {id: actor.officialId})
  forbid('edit', 'OfficialFamily', {id: actor.officialId})
  allow(['certify', 'ask', 'handOver'], 'Official', {id: actor.officialId})
  allow('read', 'CorrectionRequest', {id: actor.officialId})
  forbid('answer', 'CorrectionRequest', {id: actor.officialId})
}
