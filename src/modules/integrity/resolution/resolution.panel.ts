// Two panels: on a docket, the status of its matters before the provincial sub-commission (อ.ก.พ.); on an agenda item,
// the link to the accused's case bundle.

import {can, type Reader} from '#core'
import {itemBefore, type Matter, mattersOf, peopleReached} from '#modules/committee'
import type {Day} from '#thai'
import type {PanelsFor} from '#web'
import {dossierOf} from '../docket/docket.store.ts'
import {stepPath, stepSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {isBarred} from '../docket/guard.ts'
import {formPath} from '../docket/people/people.ts'
import type {Section} from '../docket/section.ts'
import {ever} from '../docket/standing.ts'
import {awaitingKeeper, memberAdmission, unadmitted} from './admission.ts'
import {unbarredDocketOf} from './item-file.store.ts'
import {answerIn, answerTo, itemFilePath} from './resolution.ts'

/** Returns true if the proposed agenda item is waiting, but no secretary is allowed to see it. */
export const isUnattended = async (of: {db: Reader; today: Day}, dossier: Dossier, matter: Matter) =>
  matter.offer.state === 'waiting' &&
  (await peopleReached(of, matter)).every((person) => !person.keeps || isBarred(dossier, person))

function standingOf(matter: Matter): string {
  const item = matter.items.at(-1)
  const waiting = item?.state === 'deferred' ? 'deferred' : item?.meetingState === 'draft' ? 'placed' : 'called'
  return answerIn(matter)?.outcome ?? (item ? waiting : 'offered')
}

export const beforeCommittee: Section = async ({deps: {db, clock}, caller, opened, t}) => {
  const sent = opened.accused.flatMap((who) => {
    const step = ever({...opened, who}, 'sent-to-committee').at(-1)
    return step?.details.to === 'province' ? [{who, step}] : []
  })
  const ids = sent.map(({step}) => step.id)
  const rows = []
  for (const matter of await mattersOf(db, stepSubject, ids)) {
    const {who, step} = sent[ids.indexOf(matter.offer.subjectId)] as (typeof sent)[number]
    const item = matter.items.at(-1)
    const standing = standingOf(matter)
    const whose = {...opened, who}
    const isRead = ever(whose, 'resolved').some(({details}) => details.resolutionId === item?.resolutionId)
    const unattended = await isUnattended({db, today: clock.today()}, opened, matter)
    const warning = unattended ? 'unattended' : isRead && answerTo(whose, step)?.details.late ? 'correctedLate' : null
    const waiting = await awaitingKeeper({db, today: clock.today()}, opened, matter)
    rows.push({
      name: who.name,
      standing,
      label: t(`verdict.outcome.${standing}`),
      meeting: item ? t('verdict.meeting', {number: item.number, year: item.year, day: item.heldOn}) : null,
      href:
        item && can(caller.ability, 'read', 'AgendaItem', item) ? `/meetings/${item.meetingId}/items/${item.id}` : null,
      warning: warning && t(`verdict.${warning}`),
      admissions: waiting.map(({id, name}) => ({
        text: t('verdict.toAdmit', {name}),
        href: opened.allowed.assign ? formPath(memberAdmission, opened.docket.id, id) : null,
      })),
      place: unattended && opened.allowed.edit ? `${stepPath(opened.docket.id, step.id)}/placing` : null,
    })
  }
  return rows.length === 0 ? null : {view: 'integrity/resolution/_standing', model: {rows}}
}

export const itemPanels: PanelsFor = async ({db, clock}, {ability, actor}, {id}) => {
  const item = await itemBefore(db, ability, stepSubject, id, clock.today())
  const docket = item && (await unbarredDocketOf(db, ability, item.sourceId ?? ''))
  if (!docket) return []
  const [unsure] = await unadmitted(db, await dossierOf(db, docket), [actor.accountId ?? ''])
  return [{view: 'integrity/resolution/_file', model: {href: unsure ? null : itemFilePath(id)}}]
}
