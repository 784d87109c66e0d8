import test from 'ava'
import {newId} from '#lib'
import {orderLineWidgets} from '#modules/personnel/order/line/line.fields.ts'
import {listOrderLines, orderById} from '#modules/personnel/order/order.store.ts'
import {grantsMandate, type OrderAction, orderKinds, undoesAnotherOrder} from '#modules/personnel/order/order.ts'
import {orderDocumentTemplate} from '#modules/personnel/order/paper/paper.page.ts'
import type {OrderLineTable, OrderTable} from '#modules/personnel/order/tables.ts'
import {emptyLayoutModel, parseDocumentHtml, redactModelPassages, serialiseDocumentHtml} from '#services/documents'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'

/** The columns that the test below does not vary, grouped by reason. A new column must be varied or listed here. */
const notPrinted = {
  bookkeeping: 'id backId orderId unitId origin folderId issued state heldUp heldBefore decisionId appliedAt version',
  typist: 'recordedBy recordedByName recordedAt',
  evidenceForRules:
    'orderedBy delegationCited consent administration lowerLevel submittedOn heldDays politicalOrElection',
  printedThroughAnotherColumn: 'resolutionId toPositionId',
  workedOutByMukda: 'place eve salaryRoundId terms isCitationChosen committeeReview',
  variedByKind: 'kind action details correctsOrderId',
}

const headChanges = {
  issuer: 'จังหวัดอื่น',
  number: '9',
  numberYear: 2571,
  subject: 'เรื่องอื่น',
  orderedOn: '2027-01-02',
  signedByName: 'นายอื่น ลงนาม',
  signedByPost: 'ตำแหน่งอื่น',
  effectiveOn: '2027-03-01',
  preamble: 'มีตำแหน่งว่าง',
  cites: 'มาตรา 57',
  resolutionCited: 'มติที่ 1',
  secret: 1,
}

const power = {office: 'governor', position: 'คลังจังหวัด', matters: [], limit: null, agencies: []}

const oneByOne = (changes: object) => Object.entries(changes).map(([name, value]) => ({[name]: value}))

test('changing any field of an order or line changes the printed text, for every kind and for one or two people', async (t) => {
  const {deps, province, treasury, named, draft} = await setUpPersonnelOrderOffice(t)
  const {db} = deps
  const ids: string[] = []
  for (const number of ['1', '2', '3']) ids.push((await draft({number}, {toSalary: '26000'})).slice(-26))
  const [id = '', original = '', another = ''] = ids
  const order = (await orderById(db, id)) as OrderTable
  const [line] = (await listOrderLines(db, id)) as [OrderLineTable]
  const other = await insertOfficialFromForm(deps, 2, treasury)
  const third = await insertOfficialFromForm(deps, 3, treasury)
  await db.updateTable('official').set({firstName: 'สมปอง'}).where('id', '=', other.id).execute()
  const lineChanges = {
    officialId: other.id,
    toUnitId: named('สำนักงานจังหวัดมุกดาหาร').id,
    toPositionTitle: 'นิติกร',
    toPositionNumber: '777',
    toPositionType: 'ทั่วไป',
    toPositionLevel: 'เชี่ยวชาญ',
    toDepartment: 'กรมที่ดิน',
    toRegisterKeeper: 'กองกลาง',
    toPayer: 'กองคลัง',
    otherOffice: 'สำนักงานจังหวัดเลย',
    toSalary: 2_700_000,
    untilOn: '2027-09-30',
  }
  const known = [...Object.keys({...headChanges, ...lineChanges}), ...Object.values(notPrinted).join(' ').split(' ')]
  t.deepEqual(
    Object.keys({...order, ...line}).filter((name) => !known.includes(name)),
    [],
  )

  function changesFor(action: OrderAction): object[] {
    const {officialId, toUnitId, untilOn} = lineChanges
    if (action === 'renew') return oneByOne({officialId, untilOn, details: '{"contractNumber":"5/2570"}'})
    const widgets: Record<string, unknown> = orderLineWidgets(action, [])
    if (!grantsMandate(action))
      return Object.entries(lineChanges).flatMap(([name, value]) => (widgets[name] === null ? [] : [{[name]: value}]))
    const limits = {
      office: 'head-of-office',
      position: 'ปลัดจังหวัด',
      matters: ['personnel-order'],
      limit: 1,
      agencies: [treasury],
    }
    return [
      ...oneByOne({officialId, toUnitId, untilOn}),
      ...oneByOne(limits).map((each) => ({details: JSON.stringify({...power, ...each})})),
    ]
  }
  async function printed(head: OrderTable, lines: OrderLineTable[]) {
    await db.updateTable('personnelOrder').set(head).where('id', '=', id).execute()
    await db.deleteFrom('personnelOrderLine').where('orderId', '=', id).execute()
    await db.insertInto('personnelOrderLine').values(lines).execute()
    const model = redactModelPassages(
      {...(await orderDocumentTemplate.draw(deps, db, id))?.model, ...emptyLayoutModel},
      () => true,
    )
    return serialiseDocumentHtml(parseDocumentHtml(deps.render(orderDocumentTemplate.view, model, 'th')))
  }
  const texts = new Set<string>()
  const unprinted: string[] = []
  for (const kind of orderKinds) {
    const action = undoesAnotherOrder(kind) ? 'salary' : kind
    const head = {...order, kind, issuer: 'จังหวัดมุกดาหาร', correctsOrderId: undoesAnotherOrder(kind) ? original : null}
    const first = {...line, action, ...(grantsMandate(kind) && {toUnitId: province, details: JSON.stringify(power)})}
    const second = {...first, id: newId(), backId: newId(), place: 2, officialId: third.id}
    const ofHead = oneByOne({...headChanges, ...(undoesAnotherOrder(kind) && {correctsOrderId: another})})
    for (const others of [[], [second]]) {
      const text = await printed(head, [first, ...others])
      texts.add(text)
      t.notRegex(text, /ให้ให้|หรือ(?!(คำ)?ร้องทุกข์)|[{}]|null|undefined|\.{4}(?!\.* \(ระบุ)/, kind)
      const compare = (change: object, changed: string) =>
        changed === text && unprinted.push(`${kind} ${JSON.stringify(change)}`)
      for (const change of others.length === 0 ? ofHead : [])
        compare(change, await printed({...head, ...change}, [first, ...others]))
      for (const change of kind === 'cancel' ? [] : changesFor(action))
        compare(change, await printed(head, [{...first, ...change}, ...others]))
    }
  }
  t.deepEqual(unprinted, [])
  t.is(texts.size, orderKinds.length * 2 - 1, 'a cancellation names only the people of the order that it cancels')
})
