import type {Reader} from '#core'
import {giftPolicyDeclaredOn} from '#modules/integrity'
import {bangkokDay} from '#thai'
import {dutyOfYear} from '../duty.store.ts'
import {dutySubject} from '../duty.ts'
import type {Completion} from '../item/completion.ts'
import {activitiesOf, ethicsYearOf} from './ethics.store.ts'

const dutyIdOf = async (db: Reader, {unitId, fiscalYear}: {unitId: string; fiscalYear: number}) =>
  (await dutyOfYear(db, unitId, 'ethics', fiscalYear))?.id ?? ''

const hears = [dutySubject]

export const ethicsCompletions: Record<string, Completion> = {
  'ethics-responsible': {
    hears,
    async dayOf(db, year, earlier) {
      const row = await ethicsYearOf(db, await dutyIdOf(db, year))
      return row?.namedBy ? (row.namedOn ?? earlier ?? bangkokDay(row.recordedAt)) : null
    },
  },
  'gift-policy': {
    hears: ['GiftPolicy'],
    dayOf: (db, {unitId, fiscalYear}) => giftPolicyDeclaredOn(db, unitId, fiscalYear),
  },
  'ethics-activities': {
    hears,
    async dayOf(db, year) {
      const activities = await activitiesOf(db, await dutyIdOf(db, year))
      const clean = activities.find(({kind}) => kind === 'clean-thailand')
      const withPublic = activities.find(({citizens}) => citizens > 0)
      if (!clean || !withPublic) return null
      return clean.heldOn > withPublic.heldOn ? clean.heldOn : withPublic.heldOn
    },
  },
  'ethics-report': {
    hears,
    dayOf: async (db, year) => (await ethicsYearOf(db, await dutyIdOf(db, year)))?.sentOn ?? null,
  },
}
