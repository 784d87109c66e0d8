import {type Action, can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {listInterestsOfOfficials, postChanges} from './interest.store.ts'
import {
  interestPath,
  interestSubject,
  isAwaitingInterestDeclaration,
  listInterestsToDivest,
  postChangePath,
  postChangeSubject,
} from './interest.ts'

/**
 * Finds the form on which a user can fix a compliance breach after an official took up or left an NACC-designated
 * position. The form records the notice to the NACC, the declaration of interests or the giving up of an interest, or
 * corrects one of those dates.
 */
export async function findFormToFixPositionChangeBreach(
  id: string,
  {deps, caller, ruleId}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {ability} = caller
  const change = await postChanges.one(deps.db, ability, id)
  if (change?.state !== 'standing') return {href: postChangePath(id), isAllowed: false}
  const offer = (form: string, action: Action<'PostChange'>) => ({
    href: `${postChangePath(id)}/${form}`,
    isAllowed: can(ability, action, postChangeSubject, change),
  })
  if (ruleId === 'anti-corruption/post-change-notified')
    return change.naccToldOn ? offer('correction', 'correct') : offer('notice', 'notify')
  const interests = listInterestsToDivest(change, await listInterestsOfOfficials(deps.db, [change.officialId]))
  const retained = interests.find(({givenUpOn}) => givenUpOn === null)
  if (retained)
    return {href: `${interestPath(retained.id)}/end`, isAllowed: can(ability, 'declare', interestSubject, retained)}
  const latest = interests.toSorted((one, other) => `${one.givenUpOn}`.localeCompare(`${other.givenUpOn}`)).at(-1)
  if (latest)
    return {href: `${interestPath(latest.id)}/correction`, isAllowed: can(ability, 'correct', interestSubject, latest)}
  return isAwaitingInterestDeclaration(change) ? offer('declaration', 'declare') : offer('correction', 'correct')
}
