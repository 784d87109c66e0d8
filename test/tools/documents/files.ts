// Exports the sample documents as HTML, text, Word and PDF files that can be opened without running Mukda.
import {escapeDocumentHtmlText} from '#services/documents/sheet-html.ts'
import type {Client} from '../../support/app.ts'
import type {FilesByName} from './output-folder.ts'
import type {DocumentSample} from './sample.ts'
import {documentToPlainText, extractDocumentHtml} from './text.ts'

/**
 * Builds the HTML, text and Word files of the samples, and an index page.
 * @param convert Converts the files to PDF, if PDFs are wanted.
 */
export async function buildSampleFiles(
  samples: readonly DocumentSample[],
  convert?: (files: FilesByName) => Promise<FilesByName>,
): Promise<FilesByName> {
  const files: FilesByName = new Map()
  for (const sample of samples) {
    const {name, html, word} = sample
    files.set(`${name}.html`, await standalonePage(sample))
    files.set(`${name}.txt`, `${documentToPlainText(extractDocumentHtml(html))}\n`)
    if (word) files.set(`${name}.docx`, await word())
  }
  for (const [name, pdf] of (await convert?.(files)) ?? []) files.set(name, pdf)
  return files.set('index.html', indexPage(samples, files))
}

const page = (title: string, css: string, body: string) =>
  `<!DOCTYPE html>\n<html lang="th" data-bs-theme="light"><head><meta charset="utf-8"><title>${escapeDocumentHtmlText(title)}</title><style>${css}</style></head>${body}</html>\n`

const stylesheets = new Map<string, Promise<string>>()

/** The print page with its styles, fonts and pictures, and without buttons, links and scripts. */
async function standalonePage({html, title, client}: DocumentSample): Promise<string> {
  const css = await Array.fromAsync(html.matchAll(/<link rel="stylesheet" href="([^"]+)"/g), ([, href = '']) =>
    stylesheets.getOrInsertComputed(href, async () => embedAssets(client, (await client.get(href)).text)),
  )
  const body = (/<body.*<\/body>/s.exec(html)?.[0] ?? '')
    .replace(/<header class="sheet-tools".*?<\/header>|<p class="imprint-help">.*?<\/p>|<a class="skip".*?<\/a>/gs, '')
    .replace(/<\/?a\b[^>]*>/g, '')
  return page(title, css.join('\n'), await embedAssets(client, body))
}

async function embedAssets({url, cookie}: Client, text: string): Promise<string> {
  const reference = /(?<=url\(["']?| src=")\/[^"')]+/g
  const embedded = new Map<string, string>()
  for (const path of new Set(text.match(reference))) {
    const response = await fetch(url + path, {headers: {cookie: cookie ?? ''}})
    const content = Buffer.from(await response.arrayBuffer()).toString('base64')
    embedded.set(path, `data:${response.headers.get('content-type')};base64,${content}`)
  }
  return text.replace(reference, (path) => embedded.get(path) ?? path)
}

function indexPage(samples: readonly DocumentSample[], files: FilesByName): string {
  const rows = samples.map(({name, title, kinds}) => {
    const formats = ['html', 'docx', 'txt', 'pdf'].filter((format) => files.has(`${name}.${format}`))
    const links = formats.map((format) => `<a href="${name}.${format}">${format}</a>`).join(' ')
    return `<tr><td>${name}</td><td lang="th">${escapeDocumentHtmlText(title)}</td><td>${links}</td><td>${kinds.map(escapeDocumentHtmlText).join('<br>')}</td></tr>\n`
  })
  const title = `${samples.length} sample documents`
  const css =
    'body{font-family:sans-serif}td,th{padding:.4em;border-top:1px solid #ccc;text-align:left;vertical-align:top}'
  const head = '<tr><th>Name</th><th>Title</th><th>Files</th><th>Sample of</th></tr>'
  return page(title, css, `<body lang="en"><h1>${title}</h1><table>${head}\n${rows.join('')}</table></body>`)
}
