// Warnings for the people who propose, sign and send the decorations list.
import {always, type Deps, type Reader, type Translate} from '#core'
import type {Message} from '#lib'
import {contentOf, namesOf} from '#services/approvals'
import {listedProposals} from '../decoration/decoration.store.ts'
import {type Listed, listOf} from '../decoration/list.ts'
import {findDocument, readRequests} from './document.store.ts'
import {type DocumentKey, listMatter} from './document.ts'

/** A routing slip passes through many hands, so it does not spell out pay or discipline. */
const privateReasons = /^decoration\.why\.(penalty|suspended|salary|paid)/

/** Returns one warning for each proposal that HR's list warns of. A development plan has none. */
export async function readListWarnings({db, clock}: Deps, id: string, t: Translate): Promise<string[]> {
  const document = await findDocument(db, {id})
  if (document?.matter !== listMatter) return []
  const ids = (await listedProposals(db, document.unitId, document.year)).map(({officialId}) => officialId)
  const rows = await Array.fromAsync(listOf(db, always, document.year, clock.today(), ids))
  return rows.flatMap(({proposal, career, why}) => {
    if (!proposal || why.length === 0) return []
    const reasons = why.map(({key, values}) =>
      privateReasons.test(key) ? t('decoration.note.private') : t(key, values),
    )
    return [`${career.name} ${proposal.decoration}`, t('decoration.note.against'), ...new Set(reasons)].join(' · ')
  })
}

/** Returns a question for each row whose person and class are not on the signed list, if a list was signed. */
export async function askAboutUnsigned(db: Reader, key: DocumentKey, rows: Listed[]): Promise<Message[]> {
  const [signed] = (await readRequests(db, await findDocument(db, key))).approved
  if (!signed) return []
  const names = namesOf(signed) ?? {}
  const signedRows = contentOf(signed).blocks.flatMap((block) => (block.kind === 'table' ? block.rows : []))
  const entries = new Set(signedRows.map(([, name, , decoration]) => `${name?.text} ${decoration?.text}`))
  return rows
    .filter(({career, decoration}) => !entries.has(`${names[career.id]} ${decoration}`))
    .map(({career: {name}, decoration}) => ({
      key: 'decoration.note.unsigned',
      values: {name, decoration: decoration ?? ''},
    }))
}
