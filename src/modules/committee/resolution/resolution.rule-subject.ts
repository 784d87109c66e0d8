import {can} from '#core'
import {fullBatch, type RuleSubject} from '#core/rules'
import {recalledOf} from '../room/sitting.ts'
import {minorityOf} from './decided.ts'
import {resolutionPath, resolutionSubject} from './resolution.ts'
import {countReasons, resolutionsToEvaluate} from './resolution-facts.store.ts'
import {resolutionFacts} from './resolution-facts.ts'

/** Who votes in secret gives no reasons, and where nobody objected nobody dissents. */
const dissents = (method: string, outvoted: number, reasons: number): number =>
  method === 'show' || method === 'by-name' ? Math.max(0, outvoted - reasons) : 0

export const resolutionRuleSubject: RuleSubject = {
  subject: resolutionFacts,
  record: resolutionSubject,
  keeper: 'committee-secretary',
  async facts({db}, which, on = null) {
    const rows = await fullBatch(
      which,
      (some) => resolutionsToEvaluate(db, some),
      (all) => all.filter(({resolvedOn}) => on === null || resolvedOn <= on),
    )
    const reasons = await countReasons(
      db,
      rows.map(({id}) => id),
    )
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: `${row.title} (ครั้งที่ ${row.number}/${row.year})`,
      // of a resolution that was copied from minutes, the vote is not recorded
      facts:
        row.way === 'minutes'
          ? {}
          : {
              resolvedOn: row.resolvedOn,
              entitled: row.entitled,
              present: row.present,
              quorum: recalledOf(row) ? 'third' : 'half',
              votesFor: row.votesFor,
              votesAgainst: row.votesAgainst,
              castingVote: row.casting,
              carried: row.carried === 1,
              dissentersWithoutReason: dissents(row.way, minorityOf(row).count, reasons.get(row.id) ?? 0),
              conflictedVoters: row.conflicted,
              challengedPresent: row.challengedPresent,
              keptBySecretVote: row.challengedPresent > 0,
              keepVotesFor: row.keepVotesFor ?? 0,
              unchallengedMembers: row.unchallenged ?? 0,
            },
    }))
  },
  mend: resolutionPath,
  mayMend: (ability, record) => can(ability, 'edit', resolutionSubject, record),
}
