// Generates documents of many lengths for testing page breaks. Each type of ending, such as a closing phrase with a
// signature, falls on a page boundary in at least one of them.
const wording = 'หน่วยรับตรวจเบิกจ่ายเงินตามระเบียบ'

const signature = (post: string) => `<div class="sign-line"><p>(นายสมชาย ใจดี)</p><p>${post}</p></div>`
const text = (text: string) => `<p class="paper-text">${text}</p>`
const table = (head: string[], rows: string[][]) =>
  `<div class="paper-table"><table><thead><tr>${head.map((each) => `<th>${each}</th>`).join('')}</tr></thead><tbody>${rows
    .map((row) => `<tr>${row.map((each) => `<td>${each}</td>`).join('')}</tr>`)
    .join('')}</tbody></table></div>`

/** Marks the end of the body text, before the closing phrase. */
const lastWords = 'END'

const rows = table(
  ['ลำดับ', 'รายการ'],
  [wording, wording, lastWords].map((each) => ['ก', each]),
)

/**
 * The different ways in which a test document can end. Each is a pair of HTML strings: the last part of the body, and
 * what follows the body, such as the signatures.
 */
const endings: Record<string, [string, string]> = {
  report: [text(lastWords) + text('จึงเรียนมาเพื่อโปรดทราบ'), signature('หัวหน้าหน่วย')],
  'secret minutes': [
    text(lastWords) + text('เลิกประชุม'),
    `<div class="sign-lines">${signature('ผู้จด') + signature('ผู้ตรวจ')}</div><p class="sign-sample">ลับ</p>`,
  ],
  'statement with five signers': [
    text(lastWords) + text('จึงลงลายมือชื่อไว้'),
    `${[2, 2, 1].map((count) => `<div class="sign-lines">${signature('กรรมการ').repeat(count)}</div>`).join('')}<p class="sign-foot">เรื่องที่</p>`,
  ],
  'report that ends with one row': [
    `<h2 class="paper-heading">เรื่องอื่น</h2>${table(['รายการ'], [[lastWords]])}${text('จึงเรียนมาเพื่อโปรดทราบ')}`,
    signature('หัวหน้าหน่วย'),
  ],
  'signed table': [rows + text(''), signature('ผู้พิมพ์')],
  table: [rows + text(''), ''],
  'table before an annex': [rows, `<div class="page-break"></div>${text(lastWords)}`],
  'signature before a wide annex': [text(lastWords), `${signature('ผู้ทำ')}<div class="sheet-wide">${rows}</div>`],
}

/** Builds a document's HTML for each combination of ending and number of body lines. */
export const buildLongDocuments = (lengths: readonly number[]) =>
  Object.entries(endings).flatMap(([name, [within, after]]) =>
    lengths.map((length) => ({
      name: `${name} after ${length} lines`,
      inside: `<article class="paper">${`<p>${wording}</p>`.repeat(length)}${within}</article>${after}`,
    })),
  )

/** Whether a page has none of the document's body text: it is blank, or has only the closing phrase or a signature. */
export const lacksBodyText = (page: string): boolean => !page.includes(lastWords) && !/ระเบ/.test(page)

const before = 'การตรวจสอบการเบิกจ่ายเงินของหน่วยงานในจังหวัดตามที่ได้รับมอบ'

const numbers = ['1', '2569', '0017.6/412.1', '12,345,678.50', '100%', '12/2569']

/**
 * A document with numbers where they might wrap: in columns squeezed by long text, in a table with many columns, and at
 * line ends.
 */
export const numberWrappingTestDocument = [
  ...numbers.map((each) => table(['ที่', 'เรื่อง', 'ปี'], [[each, wording.repeat(12), `พ.ศ. ${each}`]])),
  table([...numbers.map(() => 'จำนวน'), 'เรื่อง', 'หน่วยงาน'], [[...numbers, wording.repeat(2), wording]]),
  ...numbers.flatMap((each) =>
    Array.from({length: 12}, (_, at) => text(`${wording} ${'และ '.repeat(at)}เป็น${each}บาท`)),
  ),
  ...[' 2569', ' (2569)'].flatMap((each) =>
    ['', 'ที่', 'และ'].flatMap((shift) =>
      Array.from(
        {length: 12},
        (_, at) => `<p>${before}การตรวจสอบ${'งาน'.repeat(at + 6)}${shift}ของกลุ่มจังหวัด${each}</p>`,
      ),
    ),
  ),
].join('')

/**
 * Returns the numbers in a text, sorted as strings. A number that is split across lines appears as two different
 * numbers.
 */
export const extractSortedNumbers = (printed: string): string[] =>
  (printed.replace(/^\s*- [\d๐-๙]+ -/gm, '').match(/[\d๐-๙]+(?:[,./][\d๐-๙]+)*%?/g) ?? []).sort()
