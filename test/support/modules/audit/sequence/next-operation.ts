// Chooses the next operation in a randomised test of an audit engagement. The operation either helps the engagement
// towards its next state, or forces earlier work to be redone.
import {nextEngagementState} from '#modules/audit/fieldwork/engagement/engagement.ts'
import {listEngagementBlockers} from '#modules/audit/fieldwork/engagement/gates.ts'
import {programmeState} from '#modules/audit/fieldwork/programme/programme-review.ts'
import type {EngagementSnapshot, SequenceUser} from './office.ts'
import type {RandomChoice} from './operation.ts'
import type {OperationName} from './operations.ts'

type Sensible = {who: SequenceUser; verb: OperationName} & Partial<RandomChoice>

const auditors = ['chief', 'first', 'first', 'served', 'second', 'chief', 'first'] as const
const readers = ['chief', 'first', 'second', 'peer', 'served'] as const

/** The operation that moves the engagement into each state, once nothing blocks it. */
const steps: Partial<Record<string, Sensible>> = {
  notified: {who: 'chief', verb: 'notice'},
  'programme-approved': {who: 'chief', verb: 'programme in effect'},
  fieldwork: {who: 'chief', verb: 'start'},
  'draft-report': {who: 'chief', verb: 'fieldwork ended'},
  response: {who: 'chief', verb: 'draft issued'},
  'final-report': {who: 'chief', verb: 'report sent up'},
  'follow-up': {who: 'governor', verb: 'report decided'},
  closed: {who: 'chief', verb: 'close'},
}

export function chooseOperationToAdvanceEngagement(
  scene: EngagementSnapshot,
  {pick, much}: RandomChoice,
): Sensible | null {
  const {engagement, file, today} = scene
  const to = nextEngagementState(engagement)
  if (to === null) return null
  const among = <T>(some: readonly T[]): T => some[pick % some.length] as T
  const auditor = among(auditors)
  const at = (rows: readonly object[], wanted: object | undefined) => ({pick: wanted ? rows.indexOf(wanted) : pick})
  const atPaper = (state: string) =>
    at(
      scene.papers,
      scene.papers.find((each) => each.state === state),
    )
  // Usually add a finding and a second auditor, because an audit without them would test little.
  if (to === 'draft-report' && scene.findings.length === 0 && much % 3 > 0)
    return {who: auditor, verb: 'finding', much: 1}
  if (to === 'notified' && scene.members.length < 2 && much % 3 > 0)
    return {who: 'chief', verb: among(['assign', 'slot'])}
  const [block] = listEngagementBlockers(to, file, today)
  if (!block) return steps[to] ?? null
  const missing: Record<string, () => Sensible> = {
    noObjectives: () => ({who: auditor, verb: 'objective'}),
    noScope: () => ({who: auditor, verb: 'plan'}),
    noLead: () => ({who: 'chief', verb: among(['assign', 'lead']), pick: 0}),
    impaired: () => {
      const barred = file.impairments.filter(({bars}) => bars).map(({officialId}) => officialId)
      return {
        who: 'chief',
        verb: 'dismiss',
        ...at(
          scene.members,
          scene.members.find(({officialId, toDay}) => toDay === null && barred.includes(officialId)),
        ),
      }
    },
    noProcedures: () => ({who: auditor, verb: 'procedure'}),
    programmeNotReviewed: () =>
      programmeState(file) === 'submitted'
        ? {who: among(readers), verb: 'programme reviewed'}
        : {who: auditor, verb: 'programme signed'},
    proceduresOpen: () => ({who: auditor, verb: among(['paper', 'paper', 'procedure left'])}),
    papersUnsigned: () => ({who: auditor, verb: 'paper signed', ...atPaper('draft')}),
    papersUnreviewed: () => {
      if (scene.papers.some(({state}) => state === 'draft'))
        return {who: auditor, verb: 'paper signed', ...atPaper('draft')}
      if (scene.notes.some(({clearedAt}) => clearedAt === null))
        return {who: among(readers), verb: among(['note answered', 'note cleared'])}
      return {who: among(readers), verb: 'paper reviewed', ...atPaper('prepared')}
    },
    notesOpen: () => ({who: among(readers), verb: among(['note answered', 'note cleared'])}),
    noOpeningMeeting: () => ({who: auditor, verb: 'meeting', pick: 0}),
    noClosingMeeting: () => ({who: auditor, verb: 'meeting', pick: 1}),
    findingsIncomplete: () => ({who: auditor, verb: 'finding changed'}),
    responsesMissing: () => {
      const waiting = scene.responses.some(({confirmedOn, returnedOn}) => confirmedOn === null && returnedOn === null)
      return waiting ? {who: 'head', verb: 'answer confirmed'} : {who: among(['contact', 'head']), verb: 'answer'}
    },
    objectivesUnconcluded: () => ({who: auditor, verb: 'objective concluded'}),
    noConclusion: () => ({who: auditor, verb: 'conclude'}),
    noReport: () => ({who: auditor, verb: 'report'}),
    reportNotDecided: () => ({who: 'governor', verb: 'report decided'}),
    findingsOpen: () => {
      const open = scene.findings.find(({state}) => state !== 'closed' && state !== 'withdrawn')
      const where = at(scene.findings, open)
      if (open?.state === 'issued') return {who: 'head', verb: 'answer', much: 0, ...where}
      if (open?.verifiedOn) return {who: auditor, verb: 'finding closed', ...where}
      return among([
        open?.doneAwaitsHeadOn
          ? {who: 'head', verb: 'completion confirmed', ...where}
          : {who: 'contact', verb: 'progress', ...where},
        {who: auditor, verb: 'verify', ...where},
      ])
    },
    notDistributed: () => ({who: auditor, verb: 'distribute'}),
  }
  return missing[block.message.key.replace('engagement.block.', '')]?.() ?? null
}

/** For each engagement state, the operations that force other people to redo their work. */
const rework: Partial<Record<string, readonly OperationName[]>> = {
  planned: ['slot', 'slot removed', 'assign', 'dismiss', 'declare', 'disclose'],
  notified: [
    'procedure',
    'procedure changed',
    'procedure moved',
    'procedure removed',
    'ask a peer',
    'end a peer',
    'assign',
  ],
  'programme-approved': [
    'procedure changed',
    'slot',
    'slot removed',
    'assign',
    'dismiss',
    'declare',
    'declaration ended',
  ],
  fieldwork: [
    'paper edited',
    'paper sampled',
    'paper evidence',
    'paper removed',
    'note',
    'ask a peer',
    'procedure changed',
  ],
  'draft-report': ['paper edited', 'finding', 'finding changed', 'finding withdrawn', 'note', 'end a peer', 'declare'],
  response: ['answer returned', 'paper edited', 'note', 'assign', 'answer', 'progress', 'disclose'],
  'final-report': ['report recalled', 'answer', 'cancel', 'paper edited'],
  'follow-up': [
    'finding reopened',
    'completion returned',
    'extension asked',
    'extension decided',
    'verify',
    'finding closed',
    'followed up',
  ],
  closed: ['finding reopened', 'verify', 'progress', 'report', 'finding'],
}

export function chooseReworkOperation({engagement}: EngagementSnapshot, {pick, much}: RandomChoice): Sensible | null {
  const some = rework[engagement.state] ?? []
  const verb = some[pick % Math.max(1, some.length)]
  const people = ['chief', 'first', 'second', 'served', 'contact', 'head', 'peer', 'chief'] as const
  return verb ? {who: people[much % people.length] ?? 'chief', verb} : null
}
