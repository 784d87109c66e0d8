import test from 'ava'
import * as fc from 'fast-check'
import {noPenalty, parsePenalties} from '#modules/committee'
import {insertPenaltyInText, penaltyChoices, validatePenaltyChoice} from '#modules/committee/resolution/penalty.ts'
import {parseCitedSections} from '#modules/integrity/penalty/offence.ts'
import {parseMaxSalaryCutTerms} from '#modules/integrity/resolution/resolved.ts'

const runs = {seed: 2570, numRuns: 300}

test('parsing a resolution’s text finds the penalties that it names, if any', (t) => {
  const cases: Record<string, string[]> = {
    'กรรมการสอบสวนเสนอไล่ออก แต่ไม่เคยถูกลงโทษจึงให้ปลดออก': ['ปลดออก', 'ไล่ออก'],
    ผิดวินัยเพราะไล่ผู้มาติดต่อออกจากสำนักงาน: [],
    'ให้ปลดนายสมชาย ใจดี ออกจากราชการ และไล่เบี้ยค่าเสียหายก่อนออกจากราชการ': ['ปลดออก'],
    เป็นวินัยไม่ร้ายแรงให้ตัดเงินเดือน: ['ตัดเงินเดือน'],
    'ไม่เห็นชอบให้ไล่ออก ให้ลงโทษปลดออก': ['ปลดออก'],
    'เสนอไล่ออก แต่ที่ประชุมให้ยุติเรื่อง': ['ไล่ออก', noPenalty],
    'ให้ลงโทษไล่ออก\nโทษตามมติ: ปลดออก': ['ไล่ออก', 'ปลดออก'],
    เห็นชอบตามที่เสนอ: [],
  }
  for (const [text, named] of Object.entries(cases)) t.deepEqual(parsePenalties(text), named, text)
})

test('any penalty that the secretary may choose is parsed back from the stored text', async (t) => {
  const labels = fc.array(fc.constantFrom(...penaltyChoices, 'ไม่', 'ให้', 'ปลด', 'ออก', 'โทษตามมติ: ', ' ', '\n'))
  const property = fc.property(labels, fc.constantFrom(...penaltyChoices), (pieces, chosen) => {
    const text = pieces.join('')
    return (
      validatePenaltyChoice(text, chosen).length > 0 ||
      parsePenalties(insertPenaltyInText(text, chosen)).join() === chosen
    )
  })
  await t.notThrowsAsync(fc.assert(property, runs))
})

test('if a resolution’s text has several rates or durations after the words "salary deduction", the parser returns the highest of each', async (t) => {
  t.deepEqual(parseMaxSalaryCutTerms('ขาดราชการ 1 เดือน ให้ตัดเงินเดือนสามเดือน'), {cutPercent: 0, cutMonths: 0})
  const rates = fc.array(fc.tuple(fc.integer({min: 1, max: 20}), fc.integer({min: 1, max: 12})), {minLength: 1})
  const property = fc.property(rates, fc.constantFrom('', ' '), fc.boolean(), (named, gap, isSign) => {
    const terms = named.map(
      ([percent, months]) => `${isSign ? `${percent}${gap}%` : `ร้อยละ${gap}${percent}`} ${months}${gap}เดือน`,
    )
    const {cutPercent, cutMonths} = parseMaxSalaryCutTerms(`ตัดเงินเดือน${terms.join(' หรือ')}`)
    return (
      cutPercent === Math.max(...named.map(([percent]) => percent)) &&
      cutMonths === Math.max(...named.map(([, months]) => months))
    )
  })
  await t.notThrowsAsync(fc.assert(property, runs))
})

test('section citations are parsed with any spacing and separators', async (t) => {
  t.deepEqual(parseCitedSections('ม.๘๒(๒) และ (๓) วรรค 2 พ.ศ. 2551'), ['82 (2)', '82 (3)'])
  const section = fc.tuple(fc.integer({min: 1, max: 139}), fc.integer({min: 1, max: 12}))
  const space = fc.constantFrom('', ' ')
  const joint = fc.constantFrom(', ', ' และมาตรา ', ' ประกอบ ม.')
  const property = fc.property(fc.array(section), space, joint, (cited, gap, between) => {
    const text = cited.map(([number, clause]) => `${number}${gap}(${clause})`).join(between)
    return parseCitedSections(text).join() === cited.map(([number, clause]) => `${number} (${clause})`).join()
  })
  await t.notThrowsAsync(fc.assert(property, runs))
})
