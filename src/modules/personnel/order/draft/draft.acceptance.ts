// Asks HR to read a resolution: before a draft cites one that is not a plain approval, and after a cited one changes.
import {type Ability, type Caller, type Deps, type Reader, type Translate, type Tx, visible} from '#core'
import {conflict} from '#lib'
import type {Task} from '#services/tasks'
import {canDraftOrders} from '../order.actions.ts'
import {orders} from '../order.store.ts'
import {activeOrderStates, isOrderOutForSignature, orderPath} from '../order.ts'
import type {OrderTable} from '../tables.ts'
import {setOrderResolutionCitation} from './draft.actions.ts'
import {citeResolutions, listResolutionsForOrder, type Reading, type StandingResolutions} from './draft.resolutions.ts'
import {hashResolutionText, readCommitteeReview} from './draft.review.ts'

/** Whether the resolution that an order cites was reworded or withdrawn since HR last dealt with it. */
function isCitedResolutionChanged(order: Pick<OrderTable, 'state' | 'committeeReview'>, standing: StandingResolutions) {
  const cited = readCommitteeReview(order)?.cited
  const known = order.state === 'draft' ? cited?.accepted : cited?.submitted
  return Boolean(cited) && known !== hashResolutionText(standing.get(cited?.id ?? '')?.text)
}

/** Finds the resolution that waits for this user. An order that is out for signature is updated instead. */
async function findResolutionToAccept(deps: Deps, reading: Reading, order: OrderTable) {
  const review = readCommitteeReview(order)
  if (!review || !activeOrderStates.includes(order.state) || isOrderOutForSignature(order)) return null
  const standing = await citeResolutions(deps, reading.db, [order.resolutionId ?? '', review.uncitedId ?? ''])
  if (!standing) return null
  const isDraft = order.state === 'draft'
  const id = isCitedResolutionChanged(order, standing) ? order.resolutionId : isDraft && review.uncitedId
  if (!id) return null
  const [citable] = await listResolutionsForOrder(deps, reading, {id, officialId: null, orderId: order.id})
  if (isDraft && !citable) return null
  return {review, citable, isWithdrawn: !standing.has(id), textHash: hashResolutionText(standing.get(id)?.text)}
}

export async function buildResolutionNotice(deps: Deps, {ability, actor}: Caller, order: OrderTable, t: Translate) {
  const reading = {db: deps.db, ability, actor, today: deps.clock.today()}
  const found = canDraftOrders(ability, order.unitId) && (await findResolutionToAccept(deps, reading, order))
  if (!found) return null
  const isDraft = order.state === 'draft'
  const draftText = found.citable?.text ? 'order.acceptance.draftText' : 'order.acceptance.secretText'
  const issuedTitle = found.isWithdrawn ? 'order.acceptance.withdrawn' : 'order.acceptance.reworded'
  return {
    title: isDraft ? (found.citable?.words ?? '') : t(issuedTitle),
    quote: found.citable?.text ?? null,
    text: t(isDraft ? draftText : 'order.acceptance.issuedText'),
    action: `${orderPath(order.id)}/acceptance`,
    textHash: found.textHash,
    submit: t(isDraft ? 'order.acceptance.cite' : 'order.acceptance.checked'),
  }
}

/**
 * Records that HR has read the text with this hash. A draft then cites the resolution.
 * @throws Refusal conflict: the resolution has changed again, or nothing waits
 */
export async function acceptResolutionText(tx: Tx, deps: Deps, id: string, textHash: string): Promise<void> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  const found = await findResolutionToAccept(deps, tx, order)
  if (found?.textHash !== textHash) throw conflict('order.problem.changedMeanwhile')
  const {review, citable = null} = found
  if (order.state === 'draft') return setOrderResolutionCitation(tx, id, {version: order.version, cited: citable})
  const committeeReview = JSON.stringify({...review, cited: {...review.cited, submitted: textHash}})
  await orders.change(tx, order, {committeeReview}, 'reviewed-by-committee')
}

export async function loadChangedResolutionTasks(
  db: Reader,
  ability: Ability,
  loadResolutions: (ids: string[]) => Promise<StandingResolutions>,
): Promise<Task[]> {
  const citing = await db
    .selectFrom('personnelOrder')
    .select(['id', 'subject', 'secret', 'state', 'resolutionId', 'committeeReview'])
    .where('resolutionId', 'is not', null)
    .where('committeeReview', 'is not', null)
    .where('state', 'in', activeOrderStates)
    .where(visible(ability, 'draft', 'Order', 'personnelOrder'))
    .execute()
  if (citing.length === 0) return []
  const standing = await loadResolutions([...new Set(citing.flatMap(({resolutionId}) => resolutionId ?? []))])
  return citing
    .filter((order) => isCitedResolutionChanged(order, standing))
    .map(({id, subject, secret}) => ({
      label: {key: 'order.acceptance.task'},
      ...(secret === 0 && {about: {key: 'order.acceptance.about', values: {title: subject}}}),
      href: orderPath(id),
      kind: 'request',
      secret: secret === 1,
      unlisted: secret === 1,
    }))
}
