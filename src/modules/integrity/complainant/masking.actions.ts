// Words that tell who wrote a complaint are masked for all who read the docket. The first text goes to the sealed side.

import type {Reader, Tx} from '#core'
import {invalid, type Keys, notFound} from '#lib'
import {hiderOf, linesOf, phraseProblems} from '#thai'
import {dockets, stepRowsOf, steps} from '../docket/docket.store.ts'
import type {StepSummary} from '../docket/dossier.ts'
import {lockDocketFor} from '../docket/lock.ts'
import type {DocketTable} from '../docket/tables.ts'
import {thai} from '../step/paper.ts'
import {sealUnclean} from './complainant.actions.ts'
import {complainantsOf} from './complainant.store.ts'

const columns = ['title', 'against', 'what', 'whenWhere', 'evidence', 'witnesses'] as const

/** The steps that can be masked, and all texts that can. */
export async function maskable(db: Reader, docket: DocketTable) {
  const rows = (await stepRowsOf(db, docket.id)).filter(({kind}) => kind === 'added' || kind === 'note')
  const facts = rows.flatMap((row) => (JSON.parse(row.said) as StepSummary).map(({value}) => value))
  const texts = [...columns.map((name) => docket[name]), ...rows.map((row) => row.words), ...facts].filter(
    (text) => typeof text === 'string',
  )
  return {rows, texts}
}

/** Other steps and their papers stay as they were signed. @throws Refusal not-found; forbidden; invalid */
export async function maskInDocket(tx: Tx, keys: Keys, id: string, phrases: string, reason: string): Promise<void> {
  const {docket} = await lockDocketFor(tx, id, 'edit')
  const [complainant] = await complainantsOf(tx.db, id)
  if (!complainant) throw notFound()
  const {rows, texts} = await maskable(tx.db, docket)
  const [problem] = phraseProblems(linesOf(phrases), texts)
  if (problem) throw invalid([problem])
  const hide = hiderOf(linesOf(phrases))
  const bytes = Buffer.from(texts.filter((text) => hide(text) !== text).join('\n\n'))
  await sealUnclean(tx, keys, complainant.id, [
    {field: 'phrases', name: thai('complainant.masking.file'), bytes, isClean: false},
  ])
  const more = {unitId: docket.unitId, reason: hide(reason)}
  for (const row of rows) {
    // a note may hold a text as it was before a correction
    const facts = (JSON.parse(row.said) as StepSummary).map((fact) =>
      typeof fact.value === 'string' ? {...fact, value: hide(fact.value)} : fact,
    )
    const changes = {words: row.words && hide(row.words), said: JSON.stringify(facts)}
    if (changes.words !== row.words || changes.said !== row.said) await steps.change(tx, row, changes, 'masked', more)
  }
  const masked = Object.fromEntries(columns.map((name) => [name, docket[name] && hide(docket[name])]))
  // the mark may be longer than what it stands for
  await dockets.change(tx, docket, {...masked, title: hide(docket.title).slice(0, 255).trim()}, 'masked', more)
}
