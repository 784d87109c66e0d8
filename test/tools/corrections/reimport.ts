// Imports the same eight officials again, with one value changed.
import {readFileSync} from 'node:fs'
import {read, utils, write} from '@e965/xlsx'
import type {Client} from '../../support/app.ts'
import type {StoryRandom} from '../simulation/dice.ts'

/** Uploads the workbook, in which one cell may have the value of another row. Returns the path of its preview. */
export async function uploadOfficials(client: Client, random: StoryRandom): Promise<string | null> {
  const book = read(readFileSync('test/sample-tables/00-base.xlsx'))
  const sheet = book.Sheets[String(book.SheetNames[0])] ?? {}
  const {e: last} = utils.decode_range(String(sheet['!ref']))
  const column = random.between(1, last.c)
  const pickCell = () => utils.encode_cell({r: random.between(1, last.r), c: column})
  sheet[pickCell()] = sheet[pickCell()]
  const file = {field: 'file', name: 'ทะเบียน.xlsx', bytes: write(book, {type: 'buffer', bookType: 'xlsx'})}
  return (await client.upload('/personnel/imports', {}, file)).location
}
