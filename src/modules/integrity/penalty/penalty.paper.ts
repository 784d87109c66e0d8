// Builds the document of a penalty order. The official receives this document, so it contains only text that the
// officer wrote for it.
import type {Penalty} from '#modules/committee'
import {act, corruptionAct} from '../acts.ts'
import {basisOf} from '../branch/basis.ts'
import {resolutionForSigner} from '../resolution/resolved.ts'
import type {At, Draft, StepDocument} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {isGrave, lastRuling, owedToRuling, penaltyOf, type Ruling, suspensionOf} from './course.ts'
import {citedAs, effectiveFromText, returnText} from './filing.ts'
import {type Numbers, numbersOn} from './numbers.ts'
import * as say from './wording.ts'

function remedyText(at: At, ruling: Ruling | undefined, days: Numbers): string {
  if (ruling?.by === 'court') return 'ทั้งนี้ เพื่อให้เป็นไปตามคำพิพากษาดังกล่าว'
  if (ruling?.by === 'commission')
    return `หากไม่เห็นด้วยกับคำวินิจฉัยอุทธรณ์ ผู้ถูกลงโทษมีสิทธิฟ้องคดีต่อศาลปกครองสูงสุดภายใน ${days.supremeCourt} วัน ตามมาตรา 116 แห่ง${act}`
  const appeal = `ต่อ ก.พ.ค. ภายใน ${days.appeal} วัน นับแต่วันทราบหรือถือว่าทราบคำสั่ง ตามมาตรา 114 แห่ง${act}`
  return basisOf(at) === 'nacc'
    ? `ผู้ถูกลงโทษมีสิทธิฟ้องคดีต่อศาลปกครองภายใน ${days.court} วัน โดยไม่ต้องอุทธรณ์ ตามมาตรา 101 แห่ง${corruptionAct} หรือจะอุทธรณ์เฉพาะดุลพินิจในการกำหนดโทษ${appeal} ก็ได้`
    : `ผู้ถูกลงโทษมีสิทธิอุทธรณ์${appeal}`
}

/** Returns the section of the Act that authorises the penalty order. */
export const powerCited = (at: At, serious: boolean, isRuled: boolean): string =>
  isRuled ? 'มาตรา 105' : basisOf(at) === 'nacc-unusual-wealth' ? 'มาตรา 57' : serious ? 'มาตรา 97' : 'มาตรา 96'

/**
 * Returns the sentence on how pay is restored when the current penalty order is cancelled, or null if that order did
 * not affect pay.
 */
export function moneyText(at: At, isReplaced: boolean): string | null {
  const old = penaltyOf(at)?.details
  if (!old || old.penalty === 'ภาคทัณฑ์') return null
  if (old.serious) return 'เงินเดือนและสิทธิประโยชน์ระหว่างที่ออกจากราชการตามคำสั่งเดิม ให้ดำเนินการตามกฎหมายและระเบียบว่าด้วยการนั้น'
  const restored = old.penalty === 'ลดเงินเดือน' ? 'ให้คืนอัตราเงินเดือนที่ถูกลด และ' : ''
  return `${restored}ให้คืนเงินที่ถูก${old.penalty}ไปแล้วตามคำสั่งเดิม${isReplaced ? ' โดยหักกลบกับเงินที่ต้องถูกตัดหรือลดตามคำสั่งนี้ (ถ้ามี)' : ''}`
}

/**
 * Builds the clause that imposes the penalty. For a dismissal, the name goes inside the verb phrase (ปลด …
 * ออกจากราชการ), unless the order was already submitted with the name after the verb.
 */
function commandText({who, proposedText}: At, penalty: Penalty, particulars: string): string {
  const nameAfterVerb = `ลงโทษ${say.penaltyName(penalty)} ${who?.name} ${particulars}`
  if (!isGrave(penalty) || proposedText?.includes(nameAfterVerb)) return nameAfterVerb
  return `ลงโทษ${penalty.replace(/ออก$/, '')} ${who?.name} ออกจากราชการ ${particulars}`
}

export async function penaltyDocument(at: At, {details, words: text}: Draft<'penalty-ordered'>): Promise<StepDocument> {
  const {penalty, serious, effect, leniency, since} = details
  const ruling = owedToRuling(at) ? lastRuling(at) : undefined
  const old = penaltyOf(at)
  const suspension = suspensionOf(at)
  const wealth = basisOf(at) === 'nacc-unusual-wealth'
  const grounds = ruling ? [say.rulingText(at, ruling)] : say.describeGrounds(at)
  const cancels = old ? `ยกเลิกคำสั่งลงโทษ${say.penaltyName(old.details.penalty)} ${citedAs(old)} และ` : ''
  // The date of a return to work does not change the start of a reprimand or a salary deduction (DP-26).
  const from = penalty === 'ภาคทัณฑ์' ? (since ?? null) : penalty === 'ตัดเงินเดือน' ? 'month' : (effect?.from ?? null)
  const terms = say.termsOf(details)
  const particulars = [
    terms && `ในอัตรา${terms}`,
    say.amountText(details),
    since && details.cutAMonth !== null ? say.monthsText(details, since) : effectiveFromText({from}),
  ]
  return {
    form: 'order',
    ...(!ruling && resolutionForSigner(at)),
    title: `${old ? 'เปลี่ยนแปลงโทษเป็น' : 'ลงโทษ'}${say.penaltyName(details.penalty)}`,
    ...stepBody(at, 'penalty-ordered', {
      shipped: `
          ด้วย {ผู้ถูกลงโทษ} ได้กระทำผิดวินัยในกรณีดังต่อไปนี้
          {ข้อเท็จจริง}
          การกระทำดังกล่าวเป็น{ฐานความผิด} {เหตุลดหย่อน}
          {การอ้างอำนาจ} จึงให้{ข้อสั่งการ}
          {ผลต่อการรับราชการ}
          {ผลต่อเงินเดือน}
          {สิทธิอุทธรณ์}`,
      required: {
        ผู้ถูกลงโทษ: say.named(at),
        ข้อเท็จจริง: say.paragraphs(text),
        ฐานความผิด: `${say.offenceText(details)} แห่ง${wealth ? corruptionAct : act}`,
        เหตุลดหย่อน: leniency ? `โดย${leniency === 'slight' ? 'เป็นความผิดเล็กน้อย' : 'มีเหตุอันควรลดหย่อน'}` : '',
        การอ้างอำนาจ: say.byVirtueOf(powerCited(at, serious, ruling !== undefined), grounds),
        ข้อสั่งการ: `${cancels}${commandText(at, penalty, particulars.filter(Boolean).join(' '))}`,
        ผลต่อการรับราชการ:
          (serious ? suspension && `คำสั่ง${citedAs(suspension)} เป็นอันสิ้นผลโดยคำสั่งนี้` : returnText(at, effect)) ?? '',
        ผลต่อเงินเดือน: moneyText(at, true) ?? '',
        สิทธิอุทธรณ์: remedyText(at, ruling, await numbersOn(at, at.today)),
      },
    }),
  }
}
