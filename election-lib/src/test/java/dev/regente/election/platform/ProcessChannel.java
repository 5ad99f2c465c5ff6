package dev.regente.election.platform;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/** An open file of a {@link ProcessFileSystem}, or an open directory, which can only be synced. */
final class ProcessChannel extends FileChannel {
    private final ProcessFileSystem process;
    private final FileChannel cached;
    private final AtomicFiles.FileOperation sync;

    ProcessChannel(ProcessFileSystem process, FileChannel cached, AtomicFiles.FileOperation sync) {
        this.process = process;
        this.cached = cached;
        this.sync = sync;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        process.beginFsync();
        sync.run();
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        process.countCall();
        return cached.write(bytes);
    }

    @Override
    public int write(ByteBuffer bytes, long position) throws IOException {
        process.countCall();
        return cached.write(bytes, position);
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        process.countCall();
        cached.truncate(size);
        return this;
    }

    @Override
    public int read(ByteBuffer bytes) throws IOException {
        return cached.read(bytes);
    }

    @Override
    public int read(ByteBuffer bytes, long position) throws IOException {
        return cached.read(bytes, position);
    }

    @Override
    public long position() throws IOException {
        return cached.position();
    }

    @Override
    public long size() throws IOException {
        return cached.size();
    }

    @Override
    public FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return cached.tryLock(position, size, shared);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        if (cached != null) {
            cached.close();
        }
    }

    @Override
    public long read(ByteBuffer[] buffers, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(ByteBuffer[] buffers, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileChannel position(long position) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long position, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long position, long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long position, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }
}
