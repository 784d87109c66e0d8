// Public pages where somebody without an account sends a complaint or report and follows it with a receipt code.

export {portalRoutes} from './portal.routes.ts'
export {
  addingForm,
  asSender,
  type Following,
  filesField,
  type Sender,
  type Sent,
  secretFiles,
  showsWriterField,
  strangersForm,
} from './portal.ts'
export {receivedNow} from './office-hours.ts'
export {drawSigns, isReceiptCode, newReceiptCode, receiptHash} from './receipt-code.ts'
