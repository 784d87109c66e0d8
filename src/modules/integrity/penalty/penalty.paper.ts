// Builds the document of a penalty order. The official receives this document, so it contains only text that the
// officer wrote for it.
import type {Penalty} from '#modules/committee'
import {antiCorruptionAct, civilServiceAct} from '../acts.ts'
import {determineProceedingsBasis} from '../branch/basis.ts'
import {summariseResolutionForSigner} from '../resolution/resolved.ts'
import type {DocketStepContext, StepDocument, StepDraft} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {
  type BindingRuling,
  findLastBindingRuling,
  findPenaltyInForce,
  findStepRequiredByRuling,
  findSuspensionInForce,
  isSeriousPenalty,
} from './case-status.ts'
import {formatDocketDocumentCitation, formatEffectiveFromClause, formatReturnToWorkSentence} from './filing.ts'
import {loadPenaltyParameters, type PenaltyParameters} from './numbers.ts'
import * as say from './wording.ts'

function formatAppealRights(at: DocketStepContext, ruling: BindingRuling | undefined, days: PenaltyParameters): string {
  if (ruling?.by === 'court') return 'ทั้งนี้ เพื่อให้เป็นไปตามคำพิพากษาดังกล่าว'
  if (ruling?.by === 'commission')
    return `หากไม่เห็นด้วยกับคำวินิจฉัยอุทธรณ์ ผู้ถูกลงโทษมีสิทธิฟ้องคดีต่อศาลปกครองสูงสุดภายใน ${days.supremeCourt} วัน ตามมาตรา 116 แห่ง${civilServiceAct}`
  const appeal = `ต่อ ก.พ.ค. ภายใน ${days.appeal} วัน นับแต่วันทราบหรือถือว่าทราบคำสั่ง ตามมาตรา 114 แห่ง${civilServiceAct}`
  return determineProceedingsBasis(at) === 'nacc'
    ? `ผู้ถูกลงโทษมีสิทธิฟ้องคดีต่อศาลปกครองภายใน ${days.court} วัน โดยไม่ต้องอุทธรณ์ ตามมาตรา 101 แห่ง${antiCorruptionAct} หรือจะอุทธรณ์เฉพาะดุลพินิจในการกำหนดโทษ${appeal} ก็ได้`
    : `ผู้ถูกลงโทษมีสิทธิอุทธรณ์${appeal}`
}

/** Returns the section of the Act that authorises the penalty order. */
export const getAuthorisingLawSection = (at: DocketStepContext, serious: boolean, isRuled: boolean): string =>
  isRuled
    ? 'มาตรา 105'
    : determineProceedingsBasis(at) === 'nacc-unusual-wealth'
      ? 'มาตรา 57'
      : serious
        ? 'มาตรา 97'
        : 'มาตรา 96'

/**
 * Returns the sentence on how pay is restored when the current penalty order is cancelled, or null if that order did
 * not affect pay.
 */
export function formatPayRestoration(at: DocketStepContext, isReplaced: boolean): string | null {
  const old = findPenaltyInForce(at)?.details
  if (!old || old.penalty === 'ภาคทัณฑ์') return null
  if (old.serious) return 'เงินเดือนและสิทธิประโยชน์ระหว่างที่ออกจากราชการตามคำสั่งเดิม ให้ดำเนินการตามกฎหมายและระเบียบว่าด้วยการนั้น'
  const restored = old.penalty === 'ลดเงินเดือน' ? 'ให้คืนอัตราเงินเดือนที่ถูกลด และ' : ''
  return `${restored}ให้คืนเงินที่ถูก${old.penalty}ไปแล้วตามคำสั่งเดิม${isReplaced ? ' โดยหักกลบกับเงินที่ต้องถูกตัดหรือลดตามคำสั่งนี้ (ถ้ามี)' : ''}`
}

/**
 * Builds the clause that imposes the penalty. For a dismissal, the name goes inside the verb phrase (ปลด …
 * ออกจากราชการ).
 */
function formatPenaltyClause({who}: DocketStepContext, penalty: Penalty, particulars: string): string {
  if (!isSeriousPenalty(penalty)) return `ลงโทษ${say.formatPenaltyName(penalty)} ${who?.name} ${particulars}`
  return `ลงโทษ${penalty.replace(/ออก$/, '')} ${who?.name} ออกจากราชการ ${particulars}`
}

export async function buildPenaltyDocument(
  at: DocketStepContext,
  {details, words: text}: StepDraft<'penalty-ordered'>,
): Promise<StepDocument> {
  const {penalty, serious, effect, leniency, since} = details
  const ruling = findStepRequiredByRuling(at) ? findLastBindingRuling(at) : undefined
  const old = findPenaltyInForce(at)
  const suspension = findSuspensionInForce(at)
  const wealth = determineProceedingsBasis(at) === 'nacc-unusual-wealth'
  const grounds = ruling ? [say.formatRulingCitation(at, ruling)] : say.listDecisionCitations(at)
  const cancels = old
    ? `ยกเลิกคำสั่งลงโทษ${say.formatPenaltyName(old.details.penalty)} ${formatDocketDocumentCitation(old)} และ`
    : ''
  // Choose when the penalty starts. A reprimand (ภาคทัณฑ์) and a salary deduction (ตัดเงินเดือน) ignore `effect.from`,
  // because the date on which the official returns to work does not change their start (DP-26).
  const from = penalty === 'ภาคทัณฑ์' ? (since ?? null) : penalty === 'ตัดเงินเดือน' ? 'month' : (effect?.from ?? null)
  const terms = say.formatPenaltyTerms(details)
  const particulars = [
    terms && `ในอัตรา${terms}`,
    say.formatSalaryCutAmount(details),
    since && details.cutAMonth !== null ? say.formatSalaryCutMonths(details, since) : formatEffectiveFromClause({from}),
  ]
  return {
    form: 'order',
    ...(!ruling && summariseResolutionForSigner(at)),
    title: `${old ? 'เปลี่ยนแปลงโทษเป็น' : 'ลงโทษ'}${say.formatPenaltyName(details.penalty)}`,
    ...buildStepDocumentBody(at, 'penalty-ordered', {
      shipped: `
          ด้วย {ผู้ถูกลงโทษ} ได้กระทำผิดวินัยในกรณีดังต่อไปนี้
          {ข้อเท็จจริง}
          การกระทำดังกล่าวเป็น{ฐานความผิด} {เหตุลดหย่อน}
          {การอ้างอำนาจ} จึงให้{ข้อสั่งการ}
          {ผลต่อการรับราชการ}
          {ผลต่อเงินเดือน}
          {สิทธิอุทธรณ์}`,
      required: {
        ผู้ถูกลงโทษ: say.formatAccusedWithPosition(at),
        ข้อเท็จจริง: say.buildParagraphBlocks(text),
        ฐานความผิด: `${say.formatOffenceWithSection(details)} แห่ง${wealth ? antiCorruptionAct : civilServiceAct}`,
        เหตุลดหย่อน: leniency ? `โดย${leniency === 'slight' ? 'เป็นความผิดเล็กน้อย' : 'มีเหตุอันควรลดหย่อน'}` : '',
        การอ้างอำนาจ: say.formatAuthorityClause(getAuthorisingLawSection(at, serious, ruling !== undefined), grounds),
        ข้อสั่งการ: `${cancels}${formatPenaltyClause(at, penalty, particulars.filter(Boolean).join(' '))}`,
        ผลต่อการรับราชการ:
          (serious
            ? suspension && `คำสั่ง${formatDocketDocumentCitation(suspension)} เป็นอันสิ้นผลโดยคำสั่งนี้`
            : formatReturnToWorkSentence(at, effect)) ?? '',
        ผลต่อเงินเดือน: formatPayRestoration(at, true) ?? '',
        สิทธิอุทธรณ์: formatAppealRights(at, ruling, await loadPenaltyParameters(at, at.today)),
      },
    }),
  }
}
