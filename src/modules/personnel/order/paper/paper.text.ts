// The head, signature and annex title of a printed order, and phrases that its parts share.

import {formatDay} from '#thai'
import {formatPositionName} from '../../official/official.ts'
import type {PostingColumns} from '../../tables.ts'
import {historiesChangedByOrderAction, orderPath} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

export const dottedLinePlaceholder = '................'

export const joinOrderPhrases = (...parts: (string | null | undefined)[]): string => parts.filter(Boolean).join(' ')

type Post = Partial<Pick<PostingColumns, 'positionTitle' | 'positionType' | 'positionLevel'>>

/** Formats the new position in an entry. If the entry gives no level, the official keeps their current level. */
export function formatNewPosition(line: OrderLineTable, {positionType = null, positionLevel = null}: Post): string {
  const {action, toPositionTitle, toPositionType, toPositionLevel} = line
  const isNamed = toPositionTitle !== null || toPositionType !== null
  const keepsLevel = isNamed && toPositionLevel === null && (toPositionType ?? positionType) === positionType
  return keepsLevel && action !== 'second' && historiesChangedByOrderAction[action].includes('posting')
    ? formatPositionName({positionTitle: toPositionTitle, positionType, positionLevel})
    : formatPositionName({positionTitle: toPositionTitle, positionType: toPositionType, positionLevel: toPositionLevel})
}

type AnnexRow = {place: string; name: string; was: string; becomes: string}

/**
 * Builds the heading, signature block and annex title of a printed order. `isLegacy` keeps the spaces that earlier
 * releases printed around the slash in the number.
 */
export function buildOrderHeadAndSignature(order: OrderTable, items: AnnexRow[], {isLegacy = false} = {}) {
  const {issuer, number, numberYear, subject, orderedOn} = order
  const slash = isLegacy || number === null ? ' / ' : '/'
  const written = `ที่ ${number ?? dottedLinePlaceholder}${slash}${numberYear ?? dottedLinePlaceholder}`
  const hasAnnex = items.length > 1 || order.salaryRoundId !== null
  return {
    title: joinOrderPhrases('คำสั่ง', issuer, 'เรื่อง', subject),
    crumbs: [],
    back: orderPath(order.id),
    head: `คำสั่ง${issuer}`,
    written,
    subject: `เรื่อง ${subject}`,
    ordered: `สั่ง ณ วันที่ ${orderedOn === null ? dottedLinePlaceholder : formatDay(orderedOn, 'th', 'long')}`,
    signer: order.signedByName ?? '                                              ',
    post: order.signedByPost ?? `ผู้ว่าราชการ${issuer}`,
    annex: hasAnnex ? {title: `บัญชีรายละเอียดแนบท้ายคำสั่ง${issuer} ${written}`, items} : null,
  }
}

/** Splits a signer's position into its printed lines. The line of a delegate or acting signer ends with the capacity. */
export const splitSignerPost = (post: string): string[] => post.split(/(?<=ราชการแทน|รักษาการในตำแหน่ง) ?(?=\S)/)
