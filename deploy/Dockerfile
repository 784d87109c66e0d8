# From the root of a clone: docker build -f deploy/Dockerfile -t mukda .
FROM node:26-trixie-slim

# LibreOffice turns office files into pages of the meeting pack. Impress brings Draw, which reads WebP.
# Mukda has a stand-in for TH Sarabun; fonts mounted at /usr/local/share/fonts come first.
RUN apt-get update \
  && apt-get install -y --no-install-recommends \
    libreoffice-writer libreoffice-calc libreoffice-impress fonts-thai-tlwg fonts-liberation fonts-crosextra-carlito \
  && rm -rf /var/lib/apt/lists/*

WORKDIR /opt/mukda
COPY package.json package-lock.json .npmrc ./
# What is optional is the bundled Node.js; the image has its own.
RUN npm ci --omit=dev --omit=optional --ignore-scripts --no-audit --no-fund --cache /tmp/npm && rm -rf /tmp/npm

# .dockerignore lets only the program through. It belongs to root, so Mukda cannot change it.
COPY . .
# A new volume takes its owner from the folder that it covers.
RUN chmod -R a+rX package.json bin docs migrations rules src views \
  && chmod a+x bin/mukda.js \
  && ln -s /opt/mukda/bin/mukda.js /usr/local/bin/mukda \
  && install -d -o 1000 -g 1000 -m 700 /var/lib/mukda /var/lib/mukda-keys /mnt/backup/mukda /var/cache/mukda

# It starts only with PUBLIC_URL and TRUSTED_PROXIES, behind a proxy that holds the certificate.
ENV NODE_ENV=production \
  NODE_COMPILE_CACHE=/var/cache/mukda \
  HOST=0.0.0.0 \
  PORT=3000 \
  DATA_DIR=/var/lib/mukda \
  SECRET_FILE=/var/lib/mukda-keys/secret \
  BACKUP_DIR=/mnt/backup/mukda

# The image's user "node".
USER 1000:1000
VOLUME ["/var/lib/mukda", "/var/lib/mukda-keys", "/mnt/backup/mukda"]
EXPOSE 3000
# After an upgrade, Mukda migrates before it listens.
HEALTHCHECK --interval=30s --timeout=10s --start-period=10m \
  CMD ["node", "-e", "fetch('http://127.0.0.1:' + process.env.PORT + '/health').then(({ok}) => process.exit(ok ? 0 : 1))"]
CMD ["mukda", "start"]
