import test from 'ava'
import {editDocumentWordingPath} from '#services/documents'
import {setUpSalaryAmendmentOffice} from '../../support/modules/salary/late-papers.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

test('a redrafted salary order keeps the edited wording of the order and its memorandum', async (t) => {
  const {hr, people, draft, ordered, takeOver, ordersOf, save} = await setUpSalaryAmendmentOffice(t)
  const {round, order, ofTreasury} = await draft('04')
  for (const [name, sentence] of Object.entries({order: 'ข้อความของเรา', 'personnel-order-request': 'ความเห็นของเรา'}))
    t.is(
      (await submitEditedWording(hr, editDocumentWordingPath(name, order.slice(-26)), (text) => `${text}\n${sentence}`))
        .status,
      303,
    )
  await ordered(people.เอก.id, 'salary', '1/2/2570', {toSalary: '28500'})
  await takeOver(order)
  const [, redrafted = ''] = await ordersOf(round)
  t.not(redrafted, order)
  t.regex(await fetchPrintedDocumentText(hr, `${redrafted}/print`), /ข้อความของเรา/)
  t.notRegex(await fetchPrintedDocumentText(hr, `${ofTreasury}/print`), /ข้อความของเรา/)
  t.regex(await fetchPrintedDocumentText(hr, await save(`${redrafted}/proposal`)), /ความเห็นของเรา/)
})
