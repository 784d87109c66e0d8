import {can} from '#core'
import {type RuleSubject, recurringDutyDateFields, type Subject} from '#core/rules'
import {addDays, type Day} from '#thai'
import {loadReferralDeadlines, referralDeadlineRuleIds} from './clock.ts'
import {referralSubject} from './link.ts'
import {listMissedAnswerDeadlines, listReferralWaitingPeriods, listRequiredReminders} from './occurrences.ts'
import {findFormToFixReferralBreach} from './resolving-forms.ts'
import {loadReferralsForRuleCheck} from './rule-subject.store.ts'
import {wordReferralDeadline} from './tasks.ts'

/**
 * Calculates when the next reminder to an agency is due. `pauses` lists the days to wait before each reminder, counted
 * from the previous reminder's due date. For example, with [15, 7] and one reminder sent, the next is due 22 days after
 * `lastNewsOn`.
 */
export const calculateReminderDueDate = (lastNewsOn: Day, sentCount: number, pauses: readonly number[]): Day =>
  pauses.slice(0, sentCount + 1).reduce(addDays, lastNewsOn)

const intervalParameter = {from: 'parameter', type: 'int'} as const

const linkFacts: Subject = {
  name: 'service-link',
  label: {th: 'หนังสือส่งต่อของศูนย์ดำรงธรรม', en: 'Service Link letter'},
  facts: {
    doneOn: recurringDutyDateFields.doneOn,
    matterReceivedOn: {type: 'date', label: {th: 'วันที่ศูนย์รับเรื่องหรือรับเรื่องคืน', en: 'day the matter came, or came back'}},
    sentOn: {type: 'date', label: {th: 'วันที่ส่งหนังสือ', en: 'day the letter was sent'}},
    agencyReceivedOn: {type: 'date', label: {th: 'วันที่หน่วยงานรับหนังสือ', en: 'day the agency received it'}},
    agencyReportedOn: {type: 'date', label: {th: 'วันที่หน่วยงานรายงานผล', en: 'day the agency answered'}},
    lastNewsOn: {type: 'date', label: {th: 'วันที่มีความเคลื่อนไหวล่าสุด', en: 'day of the last news'}},
    remindersSince: {type: 'int', label: {th: 'จำนวนครั้งที่เตือนหลังจากนั้น', en: 'reminders since'}},
    addresseeExempt: {
      type: 'flag',
      label: {th: 'เป็นหน่วยงานที่ผู้ว่าราชการจังหวัดสั่งการไม่ได้', en: 'the governor cannot order the addressee'},
    },
    worded: {
      type: 'text',
      values: ['order', 'request'],
      valueKeys: {order: 'link.worded.order', request: 'link.worded.request'},
      label: {th: 'ถ้อยคำของหนังสือ', en: 'wording of the letter'},
    },
  },
  terms: {
    reminderDay: {
      gives: 'date',
      params: {
        than: {from: 'fact', type: 'date'},
        given: {from: 'fact', type: 'int'},
        first: intervalParameter,
        second: intervalParameter,
        third: intervalParameter,
      },
      words: {
        th: 'วันเตือนครั้งถัดไป นับจาก{{than}} {{first}} วัน แล้วอีก {{second}} วัน และอีก {{third}} วัน ตาม{{given}}',
        en: 'the next reminder: {{first}} days after {{than}}, then {{second}} and {{third}} more, by the {{given}}',
      },
      compute: ({than, given, first, second, third}) =>
        calculateReminderDueDate(String(than), Number(given), [first, second, third].map(Number)),
    },
  },
}

export const referralRuleSubject: RuleSubject = {
  subject: linkFacts,
  repeatingRules: [referralDeadlineRuleIds.reminder],
  record: referralSubject,
  accumulates: true,
  keeper: 'centre-head',
  mend: findFormToFixReferralBreach,
  // The permission check needs the referral's `hidden` flag. It is safe to assume 0 (not hidden), because compliance
  // results of hidden referrals are never shown to anyone.
  mayMend: (ability, record) => can(ability, 'edit', referralSubject, {...record, hidden: 0}),
  deadlineTask: wordReferralDeadline,
  async facts(deps, which, on = null) {
    const links = await loadReferralsForRuleCheck(deps.db, which)
    if (links.length === 0) return []
    const clock = await loadReferralDeadlines(deps, deps.db)
    const today = on ?? deps.clock.today()
    return links.map((link) => {
      const silences = listReferralWaitingPeriods(link, clock)
      return {
        id: link.id,
        label: [link.letter, link.agencyName].filter(Boolean).join(' ').slice(0, 240),
        unitId: link.unitId,
        owedBy: {unitId: link.agencyId, rules: [referralDeadlineRuleIds.report]},
        facts: {
          matterReceivedOn: link.readyOn,
          sentOn: link.sentOn,
          // An agency owes no answer to a referral that the centre has withdrawn.
          agencyReceivedOn: link.state === 'sent' || link.reportedOn !== null ? link.countsFrom : null,
          agencyReportedOn: link.reportedOn,
          lastNewsOn: link.state === 'sent' ? link.lastNewsOn : null,
          remindersSince: link.reminders,
          addresseeExempt: link.exempt === 1,
          worded: link.asked === 1 ? 'request' : 'order',
        },
        occurrences: {
          [referralDeadlineRuleIds.report]: listMissedAnswerDeadlines(link, silences, clock, today),
          [referralDeadlineRuleIds.reminder]: listRequiredReminders(silences, clock, today),
        },
      }
    })
  },
}
