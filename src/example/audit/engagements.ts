// Seeds the example's engagements. The steps of all engagements run in date order.

import type {Deps} from '#core'
import {actorNamed} from '#services/accounts'
import {addDays, fiscalYearOf, fiscalYearStart} from '#thai'
import {annualReport} from './annual-report.ts'
import {agencyHeads, desks} from './auditors.ts'
import {begin} from './engagement-begun.ts'
import {type Deed, kindOf, type Telling, telling} from './engagement-deeds.ts'
import {issued} from './engagement-drafts.ts'
import {inTheField} from './engagement-fieldwork.ts'
import {advised, cancelled, closed, remedied, reported} from './engagement-reported.ts'
import {presentStories} from './engagement-stories-now.ts'
import {orderedStories} from './engagement-stories-ordered.ts'
import {pastStories} from './engagement-stories-past.ts'
import {library, otherFindings} from './other-findings.ts'
import {planCut, planInForceOn} from './planning.ts'
import {expert, torts} from './torts.ts'

export async function engagements(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const year = fiscalYearOf(today)
  await agencyHeads(deps)
  await library(deps, addDays(fiscalYearStart(year - 2), 5))
  const officials = {
    chief: (await actorNamed(deps, 'chief-auditor')).officialId ?? '',
    auditor: (await actorNamed(deps, 'auditor')).officialId ?? '',
    second: (await actorNamed(deps, 'auditor-2')).officialId ?? '',
  }
  const deeds: Deed[] = [...annualReport(deps, year - 2), ...annualReport(deps, year - 1), planCut(deps, year - 1)]
  for (const [at, story] of [...pastStories(year), ...presentStories(today), ...orderedStories(year)].entries()) {
    // an engagement can be opened only once the plan of its year is approved
    const floor = planInForceOn(story.planned === undefined ? year - 2 : story.year)
    const desk = desks[story.agency] ?? {head: '', contact: ''}
    playScenario(telling(deps, story, deeds, {officials, desk, floor, letter: `มห 0017.6/${412 + at * 37}`}))
  }
  for (const {does} of deeds.toSorted((one, other) => (one.on < other.on ? -1 : one.on > other.on ? 1 : 0)))
    await does()
  await otherFindings(deps)
  await torts(deps, today)
  await expert(deps)
}

/** Adds all steps of an engagement up to its target status. */
function playScenario(story: Telling): void {
  begin(story)
  if (story.story.cancelled) cancelled(story, story.story.cancelled)
  if (kindOf(story.story) === 'consulting') advised(story)
  else if (story.reaches('fieldwork')) inTheField(story)
  if (kindOf(story.story) !== 'consulting' && story.reaches('response')) issued(story)
  if (story.reaches('final-report')) reported(story)
  if (story.reaches('follow-up')) remedied(story)
  if (story.reaches('closed')) closed(story)
}
