// Proposes the subject and the legal authority of the province's own order from its kind.
import {type Listener, type Reader, rowById, type Translate, translator} from '#core'
import {civilServant} from '../../official/official.ts'
import {orders} from '../order.store.ts'
import {formatOrderNumber, type OrderKind, undoesAnotherOrder} from '../order.ts'
import {hiringSubject} from '../paper/paper.people.ts'
import {findReinstatementIds} from '../reinstatement.ts'
import {contractStaffCategory} from '../renewal/renewal.ts'
import type {OrderTable} from '../tables.ts'

/** Orders are in Thai for every reader. */
const t = translator('th')

const sections = (numbers: string) => `${numbers} แห่งพระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551`
const moveSections = sections('มาตรา 57 และมาตรา 63')
const administrationAct = 'พระราชบัญญัติระเบียบบริหารราชการแผ่นดิน พ.ศ. 2534'

type UsualHeading = {subject: string; cites?: string; isUnconfirmed?: true}

/**
 * The headings of orders about civil servants. The authorities are those of the model orders in DPIS, except for the
 * unconfirmed ones, which were not seen in an order.
 */
const usualHeadings: Partial<Record<OrderKind, UsualHeading>> = {
  instate: {subject: 'บรรจุและแต่งตั้งข้าราชการ', cites: sections('มาตรา 53 มาตรา 57 และมาตรา 59')},
  relocate: {subject: 'ย้ายข้าราชการ', cites: moveSections},
  transfer: {subject: 'โอนข้าราชการ', cites: moveSections},
  'move-out': {subject: 'ให้ข้าราชการย้ายหรือโอนไปรับราชการที่อื่น', cites: moveSections},
  'move-in': {subject: 'รับย้ายหรือรับโอนข้าราชการ', cites: moveSections},
  promote: {subject: 'เลื่อนข้าราชการ', cites: moveSections},
  'probation-passed': {subject: 'ให้ข้าราชการที่ผ่านการทดลองปฏิบัติหน้าที่ราชการรับราชการต่อไป'},
  'probation-failed': {subject: 'ให้ข้าราชการออกจากราชการ', cites: sections('มาตรา 57 และมาตรา 59')},
  second: {subject: 'ให้ข้าราชการไปช่วยราชการ'},
  salary: {subject: 'เลื่อนเงินเดือนข้าราชการ', cites: sections('มาตรา 57 มาตรา 74 และมาตรา 76')},
  resign: {subject: 'อนุญาตให้ข้าราชการลาออกจากราชการ', cites: sections('มาตรา 57 และมาตรา 109')},
  retire: {
    subject: 'ให้ข้าราชการพ้นจากราชการเพราะเกษียณอายุ',
    cites: 'มาตรา 19 แห่งพระราชบัญญัติบำเหน็จบำนาญข้าราชการ พ.ศ. 2494',
    isUnconfirmed: true,
  },
  'act-in': {subject: 'ให้ข้าราชการรักษาการในตำแหน่ง', cites: sections('มาตรา 68')},
  'act-for': {subject: 'แต่งตั้งผู้รักษาราชการแทน', cites: administrationAct},
  delegate: {
    subject: 'มอบอำนาจให้ปฏิบัติราชการแทน',
    cites: `${administrationAct} และพระราชกฤษฎีกาว่าด้วยการมอบอำนาจ พ.ศ. 2550`,
    isUnconfirmed: true,
  },
}

/** Finds the authority of the province's latest issued order of a kind about a category of staff. */
const findLatestAuthority = (db: Reader, provinceId: string, kind: OrderKind, personnelType: string) =>
  db
    .selectFrom('personnelOrder')
    .select(['cites', 'delegationCited'])
    .where('unitId', '=', provinceId)
    .where('kind', '=', kind)
    .where('origin', '=', 'own')
    .where('secret', '=', 0)
    .where('state', 'in', ['in-force', 'applied'])
    .where('cites', 'is not', null)
    .where(({exists, selectFrom}) =>
      exists(
        selectFrom('personnelOrderLine as line')
          .innerJoin('official', 'official.id', 'line.officialId')
          .select('line.id')
          .whereRef('line.orderId', '=', 'personnelOrder.id')
          .where('official.personnelType', '=', personnelType),
      ),
    )
    .orderBy('orderedOn', 'desc')
    .orderBy('id', 'desc')
    .limit(1)
    .executeTakeFirst()

/** `personnelType` is that of the order's people, if they are known. `original` is the order to correct or cancel. */
type OrderToPropose = {kind: OrderKind; personnelType?: string | undefined; original?: OrderTable | null | undefined}

export type ProposedOrderHeading = Pick<OrderTable, 'subject' | 'cites' | 'delegationCited'> & {isUnconfirmed: boolean}

/**
 * Proposes an order's subject and authority. The authority of the province's latest such order comes before Mukda's own.
 * An order that corrects or cancels one of the province's orders uses that order's authority.
 */
export async function proposeOrderHeading(
  db: Reader,
  provinceId: string,
  {
    kind,
    original,
    personnelType = ['renew', 'end-contract'].includes(kind) ? contractStaffCategory : civilServant,
  }: OrderToPropose,
): Promise<ProposedOrderHeading> {
  const name = t(`order.kind.${kind}`)
  if (undoesAnotherOrder(kind)) {
    const {cites = null, delegationCited = null} = original?.origin === 'own' ? original : {}
    const subject = original ? `${name}${original.issuer} ที่ ${formatOrderNumber(original)}`.slice(0, 200) : ''
    return {subject, cites, delegationCited, isUnconfirmed: false}
  }
  const usual = personnelType === civilServant ? usualHeadings[kind] : undefined
  const latest = await findLatestAuthority(db, provinceId, kind, personnelType)
  const appointing = personnelType === contractStaffCategory ? hiringSubject : name + personnelType
  return {
    subject: usual?.subject ?? (kind === 'instate' ? appointing : name),
    cites: latest?.cites ?? usual?.cites ?? null,
    delegationCited: latest?.delegationCited ?? null,
    isUnconfirmed: !latest && usual?.isUnconfirmed === true,
  }
}

/** Makes the choice of a kind fill in its subject and authority, and says which authorities are not confirmed. */
export async function buildHeadingWidgets(
  db: Reader,
  provinceId: string,
  kinds: readonly OrderKind[],
  about: Omit<OrderToPropose, 'kind'>,
  translate: Translate,
) {
  const proposals = await Array.fromAsync(kinds, async (kind) => ({
    kind,
    ...(await proposeOrderHeading(db, provinceId, {kind, ...about})),
  }))
  const unconfirmed = proposals.filter((each) => each.isUnconfirmed).map(({kind}) => translate(`order.kind.${kind}`))
  const fills = Object.fromEntries(proposals.map(({kind, subject, cites}) => [kind, {subject, cites: cites ?? ''}]))
  const help = unconfirmed.length > 0 ? 'order.proposed.unconfirmedCites' : 'order.proposed.cites'
  return {kind: {fills}, cites: {help, values: {kinds: unconfirmed.join(', ')}}}
}

const listPersonnelTypes = (db: Reader, orderId: string) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('official', 'official.id', 'line.officialId')
    .select('official.personnelType')
    .distinct()
    .where('line.orderId', '=', orderId)
    .execute()

/**
 * A draft's heading is proposed for civil servants before its people are known. If they turn out to be other staff, this
 * proposes again whatever HR has not changed, because the Civil Service Act does not cover them. A reinstatement loses
 * the authority of a first appointment in the same way.
 */
export const followStaffCategory: Listener = {
  hears: ['Order'],
  async listen(tx, events) {
    const filled = events.filter(({type}) => /\.lines?-added$/.test(type)).map(({subjectId}) => subjectId)
    for (const id of new Set(filled)) {
      const order = await rowById(tx.db, 'personnelOrder', id)
      if (order?.state !== 'draft' || order.origin !== 'own' || order.salaryRoundId || !usualHeadings[order.kind])
        continue
      const [only, another] = await listPersonnelTypes(tx.db, id)
      const isReinstatement = order.kind === 'instate' && (await findReinstatementIds(tx.db, [order])).has(id)
      if (!only || another || (only.personnelType === civilServant && !isReinstatement)) continue
      const before = await proposeOrderHeading(tx.db, order.unitId, {kind: order.kind})
      const after = isReinstatement
        ? {subject: t('duplicate.reinstatement'), cites: null}
        : await proposeOrderHeading(tx.db, order.unitId, {kind: order.kind, ...only})
      const stale = (['subject', 'cites'] as const).filter(
        (name) => order[name] === before[name] && order[name] !== after[name],
      )
      if (stale.length === 0) continue
      const changes = Object.fromEntries(stale.map((name) => [name, after[name]]))
      await orders.change(tx, await orders.locked(tx, id, null), changes, 'heading-changed')
    }
    await tx.flush()
  },
}
