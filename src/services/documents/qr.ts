import encodeQR from 'qr'

/** A QR code as a picture within the page: six dots per square, sharp on paper, with a quiet border of two squares. */
export const qrPicture = (text: string): string =>
  `data:image/gif;base64,${Buffer.from(encodeQR(text, 'gif', {border: 2, scale: 6})).toString('base64')}`
