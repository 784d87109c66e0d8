// What the commands that take a table share: its file, the file of answers, and the open questions.
import {readFile, stat} from 'node:fs/promises'
import {z} from 'zod'
import {checkFileSize} from '#lib/sheets'
import type {Answers} from '#lib/tables'
import type {QuestionView} from '#services/imports'
import {t, WrongUse} from './command.ts'

/** A file over the limit is refused before it is in memory. */
export async function fileBytes(file: string): Promise<Uint8Array> {
  const found = await stat(file).catch(() => null)
  if (!found || found.isDirectory()) throw new WrongUse('noFile', {file})
  checkFileSize({length: found.size})
  return readFile(file).catch((error) => {
    throw new WrongUse('unreadable', {file, reason: error.message})
  })
}

/** Answers by the ids of their questions, or the questions as they were printed, each with its `answer`. */
const answersFile = z.union([
  z.record(z.string(), z.string()),
  z
    .array(z.object({id: z.string(), answer: z.string()}))
    .transform((all) => Object.fromEntries(all.map(({id, answer}) => [id, answer]))),
])

export async function answersIn(file: string | undefined): Promise<Answers> {
  if (file === undefined) return {}
  const text = new TextDecoder().decode(await fileBytes(file))
  try {
    return answersFile.parse(JSON.parse(text))
  } catch {
    throw new WrongUse('answers', {file})
  }
}

const mostChoices = 6

export function questionLine({choices, ...question}: QuestionView): string {
  const some = choices.length > mostChoices ? [...choices.slice(0, mostChoices), '…'] : choices
  return t('import.told.question', {...question, choices: some.join(' | ')})
}
