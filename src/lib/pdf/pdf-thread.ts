// The thread in which uploaded files are opened, and its limits of time and memory.
import {pdfLimits} from './book.ts'

export const pdfWorkerUrl = new URL('./pdf.worker.ts', import.meta.url)

export const pdfWorkerLimits = {
  maxSilentMs: pdfLimits.secondsEach * 1000,
  maxMb: pdfLimits.heapMb,
  maxBufferMb: pdfLimits.bufferMb,
  idleMs: 30_000,
}
