import {can} from '#core'
import {type RuleSubject, readFilteredBatch, type Subject} from '#core/rules'
import {pluckIds} from '#lib'
import {meetingRuleFunctions} from '../meeting/shares.ts'
import {hasReducedQuorum} from '../room/sitting.ts'
import {countDissents, loadResolutionsForComplianceCheck} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {getMinorityVote} from './resolution-wording.ts'
import {findFormToFixResolutionBreach} from './resolving-forms.ts'

const resolutionFacts: Subject = {
  name: 'resolution',
  label: {th: 'มติที่ประชุม', en: 'resolution'},
  facts: {
    resolvedOn: {type: 'date', absent: null, label: {th: 'วันที่ลงมติ', en: 'day of the resolution'}},
    entitled: {type: 'int', label: {th: 'จำนวนกรรมการที่ร่วมพิจารณาได้', en: 'members entitled to take part'}},
    present: {
      type: 'int',
      atMost: 'entitled',
      label: {th: 'จำนวนกรรมการที่ร่วมพิจารณา', en: 'entitled members present'},
    },
    // The share of members that had to be present for this vote: normally half, but a third at a meeting that was
    // reconvened after lacking a quorum.
    quorum: {
      type: 'text',
      values: ['half', 'third'],
      absent: 'half',
      valueKeys: {half: 'resolution.quorumOf.half', third: 'resolution.quorumOf.third'},
      label: {th: 'องค์ประชุมที่ต้องมี', en: 'quorum needed'},
    },
    votesFor: {type: 'int', label: {th: 'จำนวนเสียงเห็นชอบ', en: 'votes for'}},
    votesAgainst: {type: 'int', label: {th: 'จำนวนเสียงไม่เห็นชอบ', en: 'votes against'}},
    castingVote: {
      type: 'text',
      values: ['for', 'against'],
      none: true,
      valueKeys: {for: 'resolution.choice.for', against: 'resolution.choice.against'},
      label: {th: 'เสียงชี้ขาดของประธาน', en: 'casting vote'},
    },
    carried: {type: 'flag', label: {th: 'มติผ่าน', en: 'the resolution was carried'}},
    dissentersWithoutReason: {
      type: 'int',
      label: {th: 'จำนวนผู้เห็นแย้งที่ไม่มีเหตุผล', en: 'dissenters without a reason'},
    },
    conflictedVoters: {
      type: 'int',
      label: {th: 'จำนวนผู้มีส่วนได้เสียที่ร่วมลงมติ', en: 'members concerned who voted'},
    },
    challengedPresent: {
      type: 'int',
      label: {th: 'จำนวนผู้ถูกคัดค้านที่ร่วมพิจารณา', en: 'challenged members who were there'},
    },
    keptBySecretVote: {
      type: 'flag',
      label: {th: 'ที่ประชุมลงคะแนนลับให้อยู่ต่อ', en: 'a secret ballot let the challenged stay'},
    },
    keepVotesFor: {type: 'int', label: {th: 'จำนวนเสียงที่ให้อยู่ต่อ', en: 'votes that he stays'}},
    unchallengedMembers: {
      type: 'int',
      label: {th: 'จำนวนกรรมการที่ไม่ถูกคัดค้าน', en: 'members who are not challenged'},
    },
  },
  terms: meetingRuleFunctions,
}

/**
 * Counts the outvoted members who gave no reason. The count is zero for a secret ballot, which has no reasons, and for
 * a decision without objection. It is unknown while nothing is recorded about an outvoted member.
 */
function countUnexplainedDissents(method: string, outvoted: number, {withReason = 0, withoutReason = 0} = {}) {
  if ((method !== 'show' && method !== 'by-name') || withReason >= outvoted) return 0
  return withoutReason > 0 ? withoutReason : undefined
}

export const resolutionRuleSubject: RuleSubject = {
  subject: resolutionFacts,
  record: resolutionSubject,
  keeper: 'committee-secretary',
  async facts({db}, which, on = null) {
    const rows = await readFilteredBatch(
      which,
      (some) => loadResolutionsForComplianceCheck(db, some),
      (all) => all.filter(({resolvedOn}) => on === null || resolvedOn <= on),
    )
    const dissents = await countDissents(db, pluckIds(rows))
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: `${row.title} (ครั้งที่ ${row.number}/${row.year})`,
      // A resolution that was copied from paper minutes is not checked, because its vote cannot be recorded.
      onlyOccurrences: row.way === 'minutes',
      facts:
        row.way === 'minutes'
          ? {}
          : {
              resolvedOn: row.resolvedOn,
              entitled: row.entitled,
              present: row.present,
              quorum: hasReducedQuorum(row) ? 'third' : 'half',
              votesFor: row.votesFor,
              votesAgainst: row.votesAgainst,
              castingVote: row.casting,
              carried: row.carried === 1,
              dissentersWithoutReason: countUnexplainedDissents(
                row.way,
                getMinorityVote(row).count,
                dissents.get(row.id),
              ),
              conflictedVoters: row.conflicted,
              challengedPresent: row.challengedPresent,
              keptBySecretVote: row.challengedPresent > 0,
              keepVotesFor: row.keepVotesFor ?? 0,
              unchallengedMembers: row.unchallenged ?? 0,
            },
    }))
  },
  mend: findFormToFixResolutionBreach,
  mayMend: (ability, record) => can(ability, 'edit', resolutionSubject, record),
}
