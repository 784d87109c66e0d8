import {type Caller, canSome, type Deps} from '#core'
import type {CalendarEntry, Days} from '#services/calendar'
import {appraisalsPath} from '../round/round.ts'
import {appraisalSubject, assessmentsPath, reviewsPath, shareSubject} from './appraisal.ts'
import {formsWaiting, toAgree, toAssessOneself, toScore, toWrite, type Waiting} from './tasks.store.ts'

/** The next day of each step of an appraisal that is the reader's to take. */
export async function appraisalEntries({db}: Deps, caller: Caller, {to}: Days): Promise<CalendarEntry[]> {
  const {ability, actor} = caller
  const assesses = canSome(ability, 'assess', shareSubject)
  const assessed = canSome(ability, 'self-assess', shareSubject)
  const step = async (name: string, href: string, waiting?: Promise<Waiting> | false): Promise<CalendarEntry[]> => {
    const day = waiting && (await waiting).dueOn
    const key = `appraisal-${name}-${actor.accountId}`
    return day ? [{key, kind: 'deadline', label: {key: `appraisal.tile.${name}`}, href, day}] : []
  }
  const steps = await Promise.all([
    step('agree', assessmentsPath, assesses && toAgree(db, ability)),
    step('score', assessmentsPath, assesses && toScore(db, ability, to)),
    step('review', reviewsPath, canSome(ability, 'review', appraisalSubject) && formsWaiting(db, ability, 'review')),
    step('write', appraisalsPath, assessed && toWrite(db, caller)),
    step('self', appraisalsPath, assessed && toAssessOneself(db, caller, to)),
    step('acknowledge', appraisalsPath, assessed && formsWaiting(db, ability, 'acknowledge')),
  ])
  return steps.flat()
}
