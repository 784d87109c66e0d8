import type {Reader} from '#core'
import {findGiftPolicyDeclarationDate} from '#modules/integrity'
import {bangkokDay} from '#thai'
import {findDutyYear} from '../duty.store.ts'
import {dutySubject} from '../duty.ts'
import type {AutoCompletionRule} from '../item/completion.ts'
import {findEthicsYear, listEthicsActivities} from './ethics.store.ts'

const findEthicsDutyId = async (db: Reader, {unitId, fiscalYear}: {unitId: string; fiscalYear: number}) =>
  (await findDutyYear(db, unitId, 'ethics', fiscalYear))?.id ?? ''

const watchedSubjects = [dutySubject]

export const ethicsAutoCompletionRules: Record<string, AutoCompletionRule> = {
  'ethics-responsible': {
    hears: watchedSubjects,
    async dayOf(db, year, earlier) {
      const row = await findEthicsYear(db, await findEthicsDutyId(db, year))
      return row?.namedBy ? (row.namedOn ?? earlier ?? bangkokDay(row.recordedAt)) : null
    },
  },
  'gift-policy': {
    hears: ['GiftPolicy'],
    dayOf: (db, {unitId, fiscalYear}) => findGiftPolicyDeclarationDate(db, unitId, fiscalYear),
  },
  'ethics-activities': {
    hears: watchedSubjects,
    async dayOf(db, year) {
      const activities = await listEthicsActivities(db, await findEthicsDutyId(db, year))
      const clean = activities.find(({kind}) => kind === 'clean-thailand')
      const withPublic = activities.find(({citizens}) => citizens > 0)
      if (!clean || !withPublic) return null
      return clean.heldOn > withPublic.heldOn ? clean.heldOn : withPublic.heldOn
    },
  },
  'ethics-report': {
    hears: watchedSubjects,
    dayOf: async (db, year) => (await findEthicsYear(db, await findEthicsDutyId(db, year)))?.sentOn ?? null,
  },
}
