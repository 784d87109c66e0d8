// Ethics on the page of its year.
import {canSome, type Reader} from '#core'
import {readSetting} from '#services/settings'
import {fiscalYearEnd} from '#thai'
import type {DutyTable} from '../duty.ts'
import type {DutyKindHooks} from '../work-of-kind.ts'
import {activitiesOf, ethicsYearOf, ethicsYears} from './ethics.store.ts'
import {breachesPath, breachSubject, ethicsPath, ethicsYearPath} from './ethics.ts'

/** Whether the province sends a report of its own is not certain (EC-03). */
export const reportsItself = async (db: Reader, {fiscalYear}: Pick<DutyTable, 'fiscalYear'>): Promise<boolean> =>
  (await readSetting(db, 'ethics.ownReport', fiscalYearEnd(fiscalYear))) === 'on'

export const ethicsHooks: DutyKindHooks = {
  async year({deps: {db, clock}, caller, duty, may, t}) {
    const [year, activities] = await Promise.all([ethicsYearOf(db, duty.id), activitiesOf(db, duty.id)])
    const at = ethicsYearPath(duty.id)
    const over = clock.today() > fiscalYearEnd(duty.fiscalYear)
    const link = (shown: boolean, name: string, next = false, href = `${at}/${name}`) =>
      shown ? [{name, label: t(`ethics.way.${name}`), href, next}] : []
    const model = {
      year: year
        ? {responsible: year.responsible, namedBy: year.namedBy, sentOn: year.sentOn, letter: year.letter}
        : null,
      activities: activities.map(({id, kind, title, heldOn, staff, citizens}) => ({
        title,
        note: t('ethics.activityNote', {kind, day: heldOn, staff, citizens}),
        href: may.keep ? `${at}/activities/${id}` : null,
      })),
    }
    return {
      main: [{view: 'duties/ethics/year', model}],
      ways: [
        ...link(may.keep, 'responsible', !year),
        ...link(may.keep, 'activity'),
        ...link(year !== undefined, 'report'),
        ...link(may.keep && year !== undefined, 'sending', over && !year?.sentOn && (await reportsItself(db, duty))),
        ...link(may.keep && Boolean(year?.sentOn), 'mistake', false, `${at}/sending/withdrawal`),
        ...link(true, 'advice', false, ethicsPath),
        ...link(canSome(caller.ability, 'edit', breachSubject), 'breaches', false, breachesPath),
      ],
    }
  },
  async hindrances(db, duty) {
    const year = await ethicsYearOf(db, duty.id)
    if (!year) return [{key: 'ethics.nameFirst'}]
    return !year.sentOn && (await reportsItself(db, duty)) ? [{key: 'ethics.sendFirst'}] : []
  },
  async copy(tx, {from, to}) {
    const {responsible, namedBy = null} = (await ethicsYearOf(tx.db, from.id)) ?? {}
    if (responsible) await ethicsYears.add(tx, {responsible, namedBy, dutyId: to.id, unitId: to.unitId}, 'named')
  },
}
