// `npm run documents` writes a sample of every kind of document to a folder. See docs/developing/tests.md.
import {mkdirSync} from 'node:fs'
import {join, resolve} from 'node:path'
import {parseArgs} from 'node:util'
import {findInstalledProgram} from '../../support/system/installed.ts'
import {type FilesByName, replaceGeneratedFiles} from './output-folder.ts'

const tell = (line: string) => void process.stderr.write(`${line}\n`)

function readOptions() {
  try {
    const {values, positionals} = parseArgs({options: {pdf: {type: 'boolean'}}, allowPositionals: true})
    const [name] = positionals
    if (!name || positionals.length > 1) throw new Error('Name exactly one folder.')
    const soffice = values.pdf ? findInstalledProgram('soffice') : undefined
    if (values.pdf && !soffice) throw new Error('--pdf needs LibreOffice, and soffice is not on the path.')
    // npm runs scripts in the project's folder, and INIT_CWD is where the command was typed.
    const folder = resolve(process.env.INIT_CWD ?? '', name)
    mkdirSync(folder, {recursive: true})
    return {folder, soffice}
  } catch (error) {
    tell(`${(error as Error).message}\nnpm run documents -- FOLDER [--pdf]`)
    return process.exit(2)
  }
}

const {folder, soffice} = readOptions()

// Forces the embedded database, because the samples need several databases at once and a test process gets only one on
// a server.
process.env.TEST_DATABASE_SERVER = ''
const {collectSamples, listDocumentKindsWithoutSample} = await import('./collect.ts')
const {collectDeputySamples, listMissingDeputySamples} = await import('./deputy-samples.ts')
const {buildSampleFiles} = await import('./files.ts')
const {convertWordFilesToPdf} = await import('./pdf.ts')

tell('Making the samples. The first run also builds the example province.')
const collection = await collectSamples()
try {
  const {failures} = collection
  const samples = [...collection.samples]
  const problems = [
    ...failures,
    ...listDocumentKindsWithoutSample(collection).map((kind) => `There is no sample of ${kind}.`),
  ]
  for (const kind of ['delegated', 'acting-for'] as const) {
    const made = await collectDeputySamples(collection.samples, kind)
    samples.push(...made)
    problems.push(
      ...listMissingDeputySamples(collection.samples, made, kind).map((name) => `There is no sample ${name}.`),
    )
  }
  for (const problem of problems) tell(problem)
  async function convert(files: FilesByName): Promise<FilesByName> {
    if (!soffice) return new Map()
    tell('Converting the Word files with LibreOffice.')
    return convertWordFilesToPdf(soffice, files, (problem) => {
      problems.push(problem)
      tell(problem)
    })
  }
  const inTheWay = replaceGeneratedFiles(folder, await buildSampleFiles(samples, convert))
  if (inTheWay.length > 0) {
    tell(`Nothing was written, because these files were edited or made by somebody else: ${inTheWay.join(', ')}`)
    process.exitCode = 2
  } else {
    tell(`Wrote ${samples.length} documents. Open ${join(folder, 'index.html')}`)
    process.exitCode = problems.length > 0 ? 1 : 0
  }
} finally {
  await collection.close()
}
