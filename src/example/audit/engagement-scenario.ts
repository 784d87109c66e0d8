// Builds an example engagement as a list of dated steps. Each step runs in its own transaction, as it would from a
// page.
import type {Deps, Tx} from '#core'
import {engagements} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {engagementStateSequence} from '#modules/audit/fieldwork/engagement/engagement.ts'
import type {EngagementState, EngagementTable} from '#modules/audit/fieldwork/engagement/tables.ts'
import {loadActorByUsername} from '#services/accounts'
import {addDays, type Day, fiscalYearStart} from '#thai'
import {capDateAtToday, createBackdatedRunner} from '../acting.ts'
import type {DemoWorkProgramme} from './engagement-kit.ts'
import {chooseDemoWorkProgramme} from './engagement-kits.ts'
import type {DemoEngagement} from './engagement-story.ts'
import {workText} from './texts/engagements.ts'

export type DatedStep = {on: Day; does: () => Promise<unknown>}
type Act = (tx: Tx, deps: Deps, self: string) => Promise<unknown>

/** Who answers for an agency: the account of its head and, if there is one, that of its contact. */
export type AgencyRespondents = {head: string; contact: string}

/** The context shared by the steps of one example engagement, including the IDs created so far. */
export type EngagementScenario = {
  story: DemoEngagement
  kit: DemoWorkProgramme
  /** The number of the engagement's notice. */
  letter: string
  officials: {chief: string; auditor: string; second: string}
  desk: AgencyRespondents
  ids: {
    engagement: string
    agency: string
    procedures: string[]
    risks: string[]
    papers: string[]
    findings: string[]
    report: string
  }
  /** The date this many days after the first day of fieldwork, but not after today. */
  at: (days: number) => Day
  /** Returns the date this many days after the first day of fieldwork, even if it is in the future. */
  later: (days: number) => Day
  put: (days: number, account: string, act: Act) => void
  /** Whether this example engagement progresses at least as far as the given status. */
  reaches: (state: EngagementState) => boolean
}

export const specialAuditKind = ({ordered}: DemoEngagement): string => ordered?.kind ?? ''

/**
 * Creates the scenario for an example engagement, whose `put` appends to `steps`. `floor` is the date from which the
 * plan exists; no step is dated earlier.
 */
export function createEngagementScenario(
  deps: Deps,
  story: DemoEngagement,
  steps: DatedStep[],
  known: Pick<EngagementScenario, 'officials' | 'desk' | 'letter'> & {floor: Day},
): EngagementScenario {
  const today = deps.clock.today()
  const first = addDays(story.of === 'today' ? today : fiscalYearStart(story.year), story.begins)
  const at = (days: number): Day => {
    const day = addDays(first, days)
    return capDateAtToday(deps, day < known.floor ? known.floor : day)
  }
  const path = engagementStateSequence({kind: specialAuditKind(story)})
  return {
    ...known,
    story,
    kit: chooseDemoWorkProgramme(story.kit, story.passed),
    ids: {engagement: '', agency: '', procedures: [], risks: [], papers: [], findings: [], report: ''},
    at,
    later: (days) => addDays(first, days),
    put: (days, account, act) =>
      steps.push({on: at(days), does: () => createBackdatedRunner(deps, at(days))(account, act)}),
    reaches: (state) => path.indexOf(story.until) >= path.indexOf(state),
  }
}

/** Locks and reloads the scenario's engagement, to get its current version. */
export const lockScenarioEngagement = (tx: Tx, {ids}: EngagementScenario): Promise<EngagementTable> =>
  engagements.locked(tx, ids.engagement, null)

/** Returns the attendees of a meeting that the acting auditor records. Not every agency's head has an account. */
export async function formatMeetingAttendees({db, actor}: Tx, deps: Deps, {desk}: EngagementScenario): Promise<string> {
  const head = desk.head && (await loadActorByUsername({...deps, db}, desk.head)).name
  return workText.meetings.attendees(head, actor.name).trim()
}

/** Returns a letter number that is `count` higher than `letter`. */
export const incrementLetterNumber = (letter: string, count: number): string =>
  letter.replace(/\d+$/, (number) => String(Number(number) + count))
