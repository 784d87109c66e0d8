// คำรับรองการปฏิบัติราชการ as a printed paper, with the indicators on a landscape page. Official papers are always in
// Thai.

import {type Reader, translator} from '#core'
import {directoryOn} from '#modules/personnel'
import {signedSides} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {type Day, fiscalYearEnd, fiscalYearStart, formatDay, isSameName} from '#thai'
import {agreementPath, signersIn} from '../agreement/agreement.ts'
import {changesOf} from '../agreement/change.store.ts'
import {formatValue, formatWeight, onePoint} from '../decimal.ts'
import {frameworkName} from '../framework/framework.ts'
import {measurementLines} from '../indicator/measurement.ts'
import {levelPoints} from '../indicator/score.ts'
import type {AgreementTable, IndicatorTable} from '../tables.ts'
import {agreementOnPaper, paperSigner} from './paper.store.ts'

export const thai = translator('th')
export const long = (day: Day): string => formatDay(day, 'th', 'long')

const side = (name: string, post: string, as: string, signedOn: Day | null) => ({
  name,
  post,
  as,
  signed: signedOn === null ? 'วันที่ ........................................' : `วันที่ ${long(signedOn)}`,
})

/** Whoever signed need not be the party that the draft named. A later edition also has its own days. */
async function asSigned(db: Reader, agreement: AgreementTable): Promise<AgreementTable> {
  const change = (await changesOf(db, agreement.id)).find(({state}) => state === 'signed')
  const signed = {
    ...agreement,
    ...(change && {
      receiverName: (await paperSigner(db, agreement.id, change.id)) ?? agreement.receiverName,
      makerSignedOn: change.makerSignedOn,
      receiverSignedOn: change.signedOn,
    }),
  }
  const {decisionId} = change ?? agreement
  const signers = signersIn(agreement, decisionId ? await signedSides(db, decisionId) : [])
  for (const party of ['maker', 'receiver'] as const) {
    const signer = signers[party]
    if (!signer || !signed[`${party}SignedOn`]) continue
    // the named party keeps his post as it was typed
    if (!change && !signer.isStandIn && isSameName(signer.name, agreement[`${party}Name`])) continue
    signed[`${party}Name`] = signer.name
    signed[`${party}Post`] = signer.post
  }
  return signed
}

export const agreementSheet: DocumentTemplate = {
  name: 'performance-agreement',
  view: 'performance/paper/agreement',
  async draw(_deps, db, id, on) {
    const found = await agreementOnPaper(db, id)
    if (!found) return null
    const {officialId, unitId, makerName} = found.agreement
    const name = (await directoryOn(db, on)).get(unitId)?.label ?? makerName
    const model = agreementDocument(
      await asSigned(db, found.agreement),
      found.indicators,
      officialId === null ? name : makerName,
    )
    return {model, named: officialId === null ? [{kind: 'Unit', id: unitId, name}] : []}
  },
  unkept: unarchivedIn('performance-agreement', 'agreement', 'signedOn'),
}

function agreementDocument(agreement: AgreementTable, indicators: readonly IndicatorTable[], unit: string) {
  const {fiscalYear, makerName, makerPost, receiverName, receiverPost, scale, edition} = agreement
  const maker = makerName === makerPost ? makerPost : `${makerName} ${makerPost}`
  const receiver = receiverName === receiverPost ? receiverPost : `${receiverName} ${receiverPost}`
  return {
    title: `คำรับรองการปฏิบัติราชการ ${unit} ปีงบประมาณ พ.ศ. ${fiscalYear}`,
    crumbs: [],
    back: agreementPath(agreement.id),
    unit,
    year: fiscalYear,
    edition: edition > 1 ? `ฉบับแก้ไขครั้งที่ ${edition - 1}` : null,
    clauses: [
      `คำรับรองระหว่าง ${receiver} ผู้รับคำรับรอง และ ${maker} ผู้ทำคำรับรอง`,
      `คำรับรองนี้ใช้สำหรับระยะเวลาตั้งแต่วันที่ ${long(fiscalYearStart(fiscalYear))} ถึงวันที่ ${long(fiscalYearEnd(fiscalYear))}`,
      `รายละเอียดของคำรับรอง ได้แก่ ตัวชี้วัด น้ำหนัก เป้าหมายและเกณฑ์การให้คะแนน ตาม${frameworkName(agreement.framework, 'th')} ที่กำหนดไว้ในเอกสารแนบท้ายคำรับรองนี้`,
      `ข้าพเจ้า ${receiver} ได้พิจารณาและเห็นชอบกับรายละเอียดของคำรับรองแล้ว และยินดีให้การสนับสนุนเพื่อให้การปฏิบัติราชการเป็นไปตามคำรับรอง`,
      `ข้าพเจ้า ${maker} ได้ทำความเข้าใจรายละเอียดของคำรับรองแล้ว ขอให้คำรับรองว่าจะมุ่งมั่นปฏิบัติราชการให้เกิดผลตามเป้าหมายของตัวชี้วัดแต่ละตัวในระดับสูงสุด`,
      'ผู้รับคำรับรองและผู้ทำคำรับรองเข้าใจคำรับรองและเห็นพ้องกันแล้ว จึงได้ลงลายมือชื่อไว้เป็นสำคัญ',
    ],
    sides: [
      side(receiverName, receiverPost, 'ผู้รับคำรับรอง', agreement.receiverSignedOn),
      side(makerName, makerPost, 'ผู้ทำคำรับรอง', agreement.makerSignedOn),
    ],
    levels: levelPoints[scale].map((points) => String(points / onePoint)),
    items: indicators.map((indicator) => annexRow(indicator, levelPoints[scale].length)),
    measurements: indicators.flatMap((row) =>
      measurementLines(row, thai).map((line) => `ตัวชี้วัดที่ ${row.number}: ${line}`),
    ),
    total: formatWeight(indicators.reduce((sum, {weight}) => sum + weight, 0)),
  }
}

/** A yes-or-no indicator reaches either the lowest or the highest points, so the levels between stay empty. */
function annexRow({number, name, measure, weight, direction, targets, dataSource}: IndicatorTable, levels: number) {
  const values = JSON.parse(targets) as number[]
  const at = (level: number): string => {
    if (direction !== 'yes-no') return values[level] === undefined ? '-' : formatValue(values[level])
    return level === 0 ? thai('layout.no') : level === levels - 1 ? thai('layout.yes') : '-'
  }
  return {
    place: number,
    name,
    measure,
    weight: formatWeight(weight),
    targets: Array.from({length: levels}, (_, level) => at(level)),
    dataSource: dataSource ?? '-',
  }
}
