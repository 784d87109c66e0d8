// The thread in which uploaded files are opened, and its limits of time and memory.
import {pdfLimits} from './book.ts'

export const pdfWorkerUrl = new URL('./pdf.worker.ts', import.meta.url)

export const pdfWorkerLimits = {
  mostSilentMs: pdfLimits.secondsEach * 1000,
  mostMb: pdfLimits.heapMb,
  mostBufferMb: pdfLimits.bufferMb,
  idleMs: 30_000,
}
