import type {Subject} from '#core/rules'
import {meetingTerms} from '../meeting/shares.ts'

export const resolutionFacts: Subject = {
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
    // beside the law's own facts: at a meeting called again a third is enough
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
  terms: meetingTerms,
}
