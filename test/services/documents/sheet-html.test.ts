import test from 'ava'
import * as fc from 'fast-check'
import Handlebars from 'handlebars'
import {parseDocumentHtml} from '#services/documents'
import {withThaiDigits} from '#services/documents/digits.ts'
import {getNodeText, hasClass} from '#services/documents/elements.ts'
import {replaceDocumentInPageHtml, serialiseDocumentHtml} from '#services/documents/sheet-html.ts'

const page = (inside: string) => `<body><nav>1</nav><main class="sheet" id="content">${inside}</main><p>2</p></body>`

test('a document’s HTML is unchanged after parsing and serialising', (t) => {
  const html = page(
    '<p class="paper-text">ก &amp; “ข” &lt;1&gt;<br><strong>2</strong></p>\n<img class="qr" src="data:x" alt="QR">',
  )
  const main = parseDocumentHtml(html)
  t.is(getNodeText(main), 'ก & “ข” <1>2\n')
  t.is(
    replaceDocumentInPageHtml(html, serialiseDocumentHtml(main)).replace(
      'id="content" class="sheet"',
      'class="sheet" id="content"',
    ),
    html,
  )
})

test('unsupported or malformed HTML is rejected with an error that names the offending markup', (t) => {
  const refused: [string, RegExp][] = [
    ['<form></form>', /<form>/],
    ['<p class="lead">ก</p>', /<p class="lead">/],
    ['<p onclick="x">ก</p>', /<p onclick>/],
    ['<p>ก</div>', /<\/div> in <p>/],
    ['<p>ก', /<\/main> in <p>/],
    ['<p>ก &nbsp; ข</p>', /&nbsp;/],
    ['<p>1 < 2</p>', /"<"/],
    ['<!-- ก -->', /"<"/],
  ]
  for (const [inside, message] of refused) t.throws(() => parseDocumentHtml(page(inside)), {message}, inside)
  t.throws(() => parseDocumentHtml('<p>ก</p>'), {message: /no whole <main>/})
})

test('property: any text that a template escapes is parsed back unchanged', async (t) => {
  await fc.assert(
    fc.property(fc.string({unit: 'binary', maxLength: 60}), (text) => {
      t.is(getNodeText(parseDocumentHtml(page(`<p>${Handlebars.escapeExpression(text)}</p>`))), text)
    }),
  )
})

test('digits are converted to Thai in text, but not in URLs, email addresses, codes or spans marked as-is', (t) => {
  const main = withThaiDigits(
    parseDocumentHtml(
      page(
        '<p>ที่ มห 0017.6/2 วันที่ 1 มกราคม พ.ศ. 2570 เป็นเงิน 1,250.50 บาท</p><p>กระดาษทำการ A-1 ที่ http://10.0.0.1/2 a1@b2.th</p><p><span class="as-is">1234</span></p>',
      ),
    ),
  )
  t.is(
    getNodeText(main),
    'ที่ มห ๐๐๑๗.๖/๒ วันที่ ๑ มกราคม พ.ศ. ๒๕๗๐ เป็นเงิน ๑,๒๕๐.๕๐ บาทกระดาษทำการ A-1 ที่ http://10.0.0.1/2 a1@b2.th1234',
  )
  t.true(hasClass(main, 'thai-digits'))
})
