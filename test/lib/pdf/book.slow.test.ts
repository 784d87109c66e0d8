import {deflateSync} from 'node:zlib'
import {PDFDocument, PDFName} from '@cantoo/pdf-lib'
import test from 'ava'
import {examineFilesForCombinedPdf} from '#lib/pdf'
import {buildTestPdf} from '../../support/formats/pdf.ts'

const asPdf = (bytes: Uint8Array) => ({kind: 'pdf', bytes: new Uint8Array(bytes)}) as const

test('a PDF that exceeds the memory limit is reported as broken, and the next file is still read', async (t) => {
  const large = await PDFDocument.create()
  const blanks = large.context.stream(deflateSync(Buffer.alloc(30_000_000, ' ')), {Filter: 'FlateDecode'})
  large.addPage().node.set(PDFName.of('Contents'), large.context.obj(Array(6).fill(large.context.register(blanks))))
  const files = [await large.save(), await buildTestPdf(['ก'])].map(asPdf)
  const found = await examineFilesForCombinedPdf(files, {maxSilentMs: 600_000, maxMb: 512, maxBufferMb: 80})
  t.like(found, [{outcome: 'broken'}, {outcome: 'pages'}])
})
