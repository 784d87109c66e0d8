// The public live pages for a year's No Gift Policy and gift statistics. They identify no recipient, giver or
// individual gift.

import {countDeletedInYear} from '#services/disposal'
import type {YearlyReportGenerator} from '#services/live-pages'
import {loadSignatureLines} from '#services/signatures'
import {fiscalYearEnd, fiscalYearStart, formatDay} from '#thai'
import {listDeclaredGiftPolicies, listFiscalYearGifts} from './gift.store.ts'
import {giftOutcomes, giftSubject, giverTypes} from './gift.ts'
import {loadGiftLaw} from './law.ts'
import {giftPolicyTitle, splitPolicyParagraphs} from './policy.paper.ts'
import type {GiftTable} from './tables.ts'

const formatLongThaiDate = (day: string) => formatDay(day, 'th', 'long')

export const giftPolicyLivePage: YearlyReportGenerator = async ({deps, db, provinceId, fiscalYear}) => {
  const policy = (await listDeclaredGiftPolicies(db, provinceId, fiscalYear)).at(-1)
  if (!policy?.declaredOn) return null
  const day = policy.declaredOn
  const signature = (await loadSignatureLines(db, policy.signatureId)) ?? []
  const law = await loadGiftLaw(deps, db)
  return [
    {heading: giftPolicyTitle(fiscalYear)},
    ...splitPolicyParagraphs(policy).map((text) => ({text})),
    {text: `ประกาศ ณ วันที่ ${formatLongThaiDate(day)} ${signature.join(' ')}`},
    {
      heading: 'การรับทรัพย์สินหรือประโยชน์อื่นใดโดยธรรมจรรยา',
      text: `มาตรา 128 แห่งพระราชบัญญัติประกอบรัฐธรรมนูญว่าด้วยการป้องกันและปราบปรามการทุจริต พ.ศ. 2561 ห้ามเจ้าพนักงานของรัฐรับทรัพย์สินหรือประโยชน์อื่นใดจากผู้ใด เว้นแต่ที่ควรได้ตามกฎหมาย หรือรับโดยธรรมจรรยาตามหลักเกณฑ์ของคณะกรรมการ ป.ป.ช. และใช้บังคับต่อไปอีก ${law('yearsAfterLeaving', day)} ปีหลังพ้นจากการเป็นเจ้าพนักงานของรัฐ`,
    },
    {
      text: `จังหวัดถือปฏิบัติว่า ของขวัญจากผู้ที่มิใช่ญาติซึ่งมีมูลค่าเกิน ${law('customaryBaht', day).toLocaleString('en')} บาท จากผู้ให้แต่ละคนในแต่ละโอกาส ต้องรายงานภายใน ${law('reportDays', day)} วัน แล้วส่งคืนหรือส่งมอบให้หน่วยงานตามที่ผู้บังคับบัญชาสั่ง`,
    },
  ]
}

export const giftStatisticsLivePage: YearlyReportGenerator = async ({db, provinceId, fiscalYear, on, t}) => {
  const from = fiscalYearStart(fiscalYear)
  const end = fiscalYearEnd(fiscalYear)
  if (on < from) return null
  const all = await listFiscalYearGifts(db, provinceId, fiscalYear)
  const period = `ปีงบประมาณ พ.ศ. ${fiscalYear} ตั้งแต่วันที่ ${formatLongThaiDate(from)} ถึงวันที่ ${formatLongThaiDate(on < end ? on : end)}`
  const deleted = await countDeletedInYear(db, giftSubject, provinceId, fiscalYear)
  const summary = {text: `${period} มีรายงานการรับของขวัญและของกำนัล ${all.length + deleted} ครั้ง`}
  if (deleted > 0) return [summary, {text: t('gift.deleted', {count: deleted})}]
  if (all.length === 0) return [{text: `${period} ไม่มีรายงานการรับของขวัญและของกำนัล`}]
  const row = (label: string, is: (gift: GiftTable) => boolean) => [label, String(all.filter(is).length || 'ไม่มี')]
  const byOutcome = giftOutcomes.map((each) => row(t(`gift.outcome.${each}`), ({outcome}) => outcome === each))
  const byGiver = giverTypes.map((each) => row(t(`gift.giverIs.${each}`), ({giverIs}) => giverIs === each))
  return [
    summary,
    {
      table: {
        head: ['การดำเนินการ', 'จำนวน (ครั้ง)'],
        rows: [...byOutcome, row('อยู่ระหว่างดำเนินการ', ({outcome}) => !outcome)],
      },
    },
    {table: {head: ['ผู้ให้', 'จำนวน (ครั้ง)'], rows: byGiver}},
  ]
}
