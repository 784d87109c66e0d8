// The docket page's section on people: who is assigned, who is barred, and links to the forms that change this.

import {searchText} from '#thai'
import {isServed} from '../../own/own.ts'
import {isBarred, isSame, officialsIn, standsIn} from '../concern.ts'
import {watchersOn} from '../guard.store.ts'
import type {Reading, Section} from '../section.ts'
import {accusation, outsider, ownAdmission, removal, takesAccused} from './accused.actions.ts'
import {barring, isAccused, lifting, recusal} from './bar.actions.ts'
import {correction, mayReinstate, reinstatement} from './correction.actions.ts'
import {admission, assignment, ending, isLapsed, reader} from './duty.actions.ts'
import {entryWithdrawal, mayReword, mayWithdrawEntry, rewording} from './entry.actions.ts'
import {accountsOf, dutiesToAdmit} from './people.store.ts'
import {formPath, type PeopleForm} from './people.ts'

/** Creates a function that returns a form's link if `when` is truthy and the user may use the form. */
const formLinksOf =
  ({opened: {docket, allowed}, t}: Reading) =>
  (form: PeopleForm, when: unknown, row?: string) =>
    when && (form.by === 'read' || allowed[form.by])
      ? [{form: form.name, label: t(`dockets.${form.name}.title`), href: formPath(form, docket.id, row)}]
      : []

/**
 * Builds the action links for the accused and for correcting the docket. Confirming an accused's account is offered
 * only after a document has been served, because asking would reveal the docket.
 */
export async function accusedActions(reading: Reading) {
  const {opened, deps} = reading
  const link = formLinksOf(reading)
  const served = opened.accused.filter((who) => opened.allowed.edit && isServed({...opened, who}))
  const accounts = served.length > 0 ? await accountsOf(deps.db, officialsIn(served)) : []
  const of = opened.accused.map(({id, officialId, accountId}) => {
    const awaits = accounts.some((account) => account.officialId === officialId && account.id !== accountId)
    return [id, [...link(removal, takesAccused(opened), id), ...link(ownAdmission, awaits, id)]] as const
  })
  return {
    of: new Map(of),
    add: [accusation, outsider].flatMap((form) => link(form, takesAccused(opened))),
    correct: link(correction, true)[0] ?? null,
    reword: link(rewording, await mayReword(deps.db, opened))[0] ?? null,
    reinstate: link(reinstatement, mayReinstate(reading.caller.ability, opened.docket))[0] ?? null,
    withdraw: link(entryWithdrawal, opened.allowed.assign && (await mayWithdrawEntry(deps.db, opened)))[0] ?? null,
  }
}

/** Lists the unbarred office holders who are named in a statement. The case manager decides whether to bar them. */
async function mentioned({opened, deps}: Reading): Promise<string[]> {
  const statements = opened.steps.flatMap(({kind, words: text}) =>
    kind === 'statement' || kind === 'heard' ? (text ?? []) : [],
  )
  if (statements.length === 0 || !opened.allowed.assign) return []
  const written = searchText(...statements)
  const watchers = await watchersOn(deps.db, deps.clock.today())
  return watchers.filter((one) => standsIn(written, one) && !isBarred(opened, one)).map(({name}) => name)
}

export const peopleSection: Section = async (reading) => {
  const {opened, deps, caller, t} = reading
  const {docket, allowed} = opened
  const link = formLinksOf(reading)
  const duties = opened.duties.filter((duty) => !isLapsed(duty, deps.clock.today()))
  const isShut = duties.some(({accountId, restedOn}) => accountId === null || restedOn !== null)
  const toAdmit = isShut && allowed.assign ? await dutiesToAdmit(deps.db, caller.ability, {docketId: docket.id}) : []
  const barred = opened.bars
    .filter((bar) => bar.liftedReason === null && !isAccused(opened, bar))
    .filter((bar, at, all) => all.findIndex((other) => other === bar || isSame(other, bar)) === at)
  const names = await mentioned(reading)
  const model = {
    duties: duties.map(({id, name, duty, letter, untilOn, accountId, restedOn}) => {
      const account = toAdmit.find((each) => each.id === id)?.accountName
      const shut = accountId === null ? t('dockets.noAccount') : restedOn && t('dockets.rests', {day: restedOn})
      return {
        id,
        name,
        duty,
        what: untilOn ? t('dockets.readsUntil', {letter: letter ?? '-', day: untilOn}) : t(`docket.duty.${duty}`),
        shut: account ? t('dockets.toAdmit', {account}) : shut,
        ways: [...link(admission, account, id), ...link(ending, duty !== 'investigator', id)],
      }
    }),
    bars: barred.map(({id, name, why}) => ({
      id,
      name,
      why,
      what: t(why === 'accused' ? 'dockets.onceAccused' : `docket.why.${why}`),
      ways: link(lifting, true, id),
    })),
    mentioned: names.length > 0 ? t('dockets.mentioned', {names: names.join(', ')}) : null,
    assigning: [...link(assignment, true), ...link(reader, true)],
    barring: [...link(barring, true), ...link(recusal, true)],
  }
  return {view: 'integrity/docket/_people', model}
}
